//! A volume, a folder or a file that is mounted into a container.

use super::image::is_inside;

pub(super) struct Mount<'a> {
    pub path: &'a str,
    /// Whether it outlasts the container. `None` if the file does not say.
    pub lasts: Option<bool>,
    /// The volume's name, its path on the host, or the name of its ConfigMap.
    pub source: &'a str,
    pub line: usize,
}

impl Mount<'_> {
    /// Whether it is a broker's properties file, or a folder that may have one. That of a client or an agent is not.
    pub fn may_configure_broker(&self) -> bool {
        let path = self.path.trim_end_matches('/');
        let name = path.rsplit('/').next().unwrap_or_default();
        let is_of_another = phrases!(["client", "producer", "consumer", "admin", "log4j", "certs", "secrets"])
            .any_in(name)
            || path.contains("jmx");
        let is_folder = !name.contains('.') && (path.contains("config") || name == "conf" || path == "/etc/kafka");
        !is_of_another && (is_folder || name.ends_with(".properties"))
    }

    /// Whether it is no single file, such as `jaas.conf` or `docker.sock`, and no folder of settings or certificates.
    pub fn may_hold_logs(&self) -> bool {
        let name = self.path.rsplit('/').next().unwrap_or_default();
        let is_file = name.rsplit_once('.').is_some_and(|(_, extension)| extension.starts_with(char::is_alphabetic));
        !is_file && !self.path.starts_with("/etc/") && !["config", "secrets", "certs"].contains(&name)
    }

    /// Whether it is this file, or a folder above it.
    pub fn covers(&self, file: &str) -> bool {
        !self.path.is_empty() && is_inside(file, self.path)
    }
}
