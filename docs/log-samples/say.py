import time

began = time.monotonic()


def say(event):
    """Prints what a server does: say(f"VOTE S{me} -> S{peer} term={term}")"""
    print(f"{int((time.monotonic() - began) * 1000):06} {event}", flush=True)
