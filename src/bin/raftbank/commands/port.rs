//! The flag `--port` of the commands that have `--open`.

#[derive(Clone, Copy, Default, clap::Args)]
pub(super) struct Port {
    /// The port for --open [default: any free one].
    #[arg(long = "port", id = "port", value_name = "N", requires = "open")]
    pub number: Option<u16>,
}
