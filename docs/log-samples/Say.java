class Say {
    private static final long BEGAN = System.nanoTime();

    /** Prints what a server does: Say.say("VOTE S%d -> S%d term=%d", me, peer, term) */
    static void say(String event, Object... values) {
        long ms = (System.nanoTime() - BEGAN) / 1_000_000;
        System.out.println(String.format("%06d ", ms) + String.format(event, values));
    }
}
