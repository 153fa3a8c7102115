//! Starts a WebDriver server (chromedriver, geckodriver or WebKitWebDriver) and stops it on drop.

use std::env;
use std::fs;
use std::io::{BufRead, BufReader};
use std::net::{TcpListener, TcpStream};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::Duration;
use tempfile::TempDir;

/// A driver that chooses its own port can find it taken on IPv4 or IPv6, and then exits.
const START_ATTEMPTS: usize = 3;

/// A browser's child processes can still write to its profile while that is being removed.
const REMOVAL_ATTEMPTS: usize = 20;

/// A supported browser.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Browser {
    Chromium,
    Firefox,
    WebKit,
}

/// A running WebDriver server.
pub struct Driver {
    browser: Browser,
    /// The driver's process and, for WebKit, its X display.
    children: Vec<Child>,
    address: String,
    /// Holds the browser's profiles, which a killed driver leaves behind. It is removed on drop.
    temp_dir: TempDir,
}

impl Browser {
    /// Returns the driver's default program name and the environment variable that overrides it.
    fn driver(self) -> (&'static str, &'static str) {
        match self {
            Self::Chromium => ("chromedriver", "CHROMEDRIVER"),
            Self::Firefox => ("geckodriver", "GECKODRIVER"),
            Self::WebKit => ("WebKitWebDriver", "WEBKITDRIVER"),
        }
    }
}

impl Driver {
    /// Starts the browser's driver on a free port. The program is taken from its environment
    /// variable, or else from PATH.
    pub fn start(browser: Browser) -> Self {
        let (default_program, variable) = browser.driver();
        let program = env::var(variable).unwrap_or_else(|_| default_program.to_owned());
        if browser == Browser::WebKit {
            return Self::start_webkit(&program);
        }
        (0..START_ATTEMPTS)
            .find_map(|_| Self::try_start(browser, &program))
            .unwrap_or_else(|| panic!("'{program}' failed to start {START_ATTEMPTS} times"))
    }

    /// Makes one attempt to start the driver. Prints its output and returns `None` if it exits
    /// without announcing a port.
    fn try_start(browser: Browser, program: &str) -> Option<Self> {
        let (default_program, variable) = browser.driver();

        // With port 0 the driver chooses a free port, and announces it on its output.
        let temp_dir = TempDir::new().expect("the temporary folder is writable");
        let spawned = command(program, &temp_dir)
            .arg("--port=0")
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn();
        let mut child = spawned.unwrap_or_else(|error| {
            panic!("could not start '{program}' ({error}): install {default_program}, or set {variable}")
        });

        // Read up to that announcement, and keep the lines to explain a failure.
        let mut lines = BufReader::new(child.stdout.take().expect("it is piped")).lines();
        let mut output = Vec::new();
        let port = lines.by_ref().map_while(Result::ok).find_map(|line| {
            let port = announced_port(&line);
            output.push(line);
            port
        });
        let Some(port) = port else {
            let _ = child.kill();
            let _ = child.wait();
            eprintln!("'{program}' ended without saying its port:\n{}", output.join("\n"));
            return None;
        };
        // Drain the output, because a full pipe would block the driver.
        thread::spawn(move || lines.map_while(Result::ok).for_each(drop));
        let address = format!("http://127.0.0.1:{port}");
        Some(Self { browser, children: vec![child], address, temp_dir })
    }

    /// Starts WebKit's driver under Xvfb. WebKitGTK has no headless mode, and its driver does not
    /// announce a port.
    fn start_webkit(program: &str) -> Self {
        // Start a virtual display. `-displayfd 1` makes Xvfb choose its number and print it.
        let mut xvfb = Command::new("Xvfb");
        xvfb.args([
            "-displayfd",
            "1",
            "-screen",
            "0",
            "1920x1200x24",
            "-nolisten",
            "tcp",
            "-noreset",
        ]);
        let mut xvfb =
            xvfb.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("Xvfb starts");
        let display = BufReader::new(xvfb.stdout.take().expect("it is piped")).lines().next();

        // Choose a free port. `driver` exists from here on, so that a panic stops Xvfb too.
        let socket = TcpListener::bind("127.0.0.1:0").and_then(|free| free.local_addr());
        let socket = socket.expect("some port is free");
        let mut driver = Self {
            browser: Browser::WebKit,
            children: vec![xvfb],
            address: format!("http://{socket}"),
            temp_dir: TempDir::new().expect("the temporary folder is writable"),
        };
        let display = display.and_then(Result::ok).expect("Xvfb names its display");
        let spawned = command(program, &driver.temp_dir)
            .arg(format!("--port={}", socket.port()))
            .env("DISPLAY", format!(":{display}"))
            // Without a graphics card, compositing takes a whole core.
            .env("WEBKIT_DISABLE_COMPOSITING_MODE", "1")
            // After each call, WebKit's baseline WebAssembly compiler (BBQ) for x86-64 restores the
            // stack pointer in two instructions. A signal between them overwrites the function's
            // locals, and WebKit sends one whenever it has compiled a function in the background.
            // Any module is affected. By WebKit's source, macOS and iOS use no signals for this.
            .env("JSC_useConcurrentJIT", "0")
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn();
        driver
            .children
            .push(spawned.unwrap_or_else(|error| panic!("could not start '{program}': {error}")));

        // The driver is ready once its port accepts a connection.
        let listens = (0..200).any(|_| {
            thread::sleep(Duration::from_millis(100));
            TcpStream::connect(socket).is_ok()
        });
        assert!(listens, "'{program}' does not listen on {socket}");
        driver
    }

    /// Returns the browser that this driver controls.
    pub fn browser(&self) -> Browser {
        self.browser
    }

    /// Returns the driver's base URL.
    pub fn address(&self) -> &str {
        &self.address
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // Errors are ignored: the process may have exited already.
        for child in self.children.iter_mut().rev() {
            let _ = child.kill();
            let _ = child.wait();
        }
        for _ in 0..REMOVAL_ATTEMPTS {
            if fs::remove_dir_all(&self.temp_dir).is_ok() {
                break;
            }
            thread::sleep(Duration::from_millis(100));
        }
    }
}

/// Returns a command whose temporary files go to `temp_dir`, on Unix and on Windows.
fn command(program: &str, temp_dir: &TempDir) -> Command {
    let mut command = Command::new(program);
    command.env("TMPDIR", temp_dir.path()).env("TMP", temp_dir.path());
    command
}

/// Parses the port from `ChromeDriver was started successfully on port 41123.` or from
/// geckodriver's `Listening on 127.0.0.1:41123`.
fn announced_port(line: &str) -> Option<u16> {
    let announced = ["successfully on port ", "Listening on 127.0.0.1:"]
        .iter()
        .find_map(|before| line.split_once(before));
    announced?.1.trim_end_matches('.').parse().ok()
}
