//! The four kinds of image that are known: which variables each reads, and where it keeps the logs. Of any other image,
//! variables and volumes are only hints.

#[derive(PartialEq, Eq)]
pub(super) struct Image {
    /// How its names end, without a tag.
    names: &'static [&'static str],
    /// Of the variables that it turns into settings.
    pub prefix: &'static str,
    /// Those with the prefix `KAFKA_` that it reads as well, as far as they decide an answer.
    aliases: &'static [&'static str],
    log_dir: &'static str,
    log_dir_without_variables: &'static str,
    /// Docker gives this path an anonymous volume, which hides any that is mounted further up.
    pub declared_volume: Option<&'static str>,
    /// Where it looks for a `server.properties` that the user has mounted.
    pub properties_files: &'static [&'static str],
    /// With such a file, it ignores the variables. Otherwise they override the file.
    pub prefers_its_file: bool,
}

const DATA: &str = "/var/lib/kafka/data";
const COMBINED_LOGS: &str = "/tmp/kraft-combined-logs";

/// Its images write their whole file from a template. Source: the script configure in confluentinc/kafka-images.
const CONFLUENT: Image = Image {
    names: &["cp-kafka", "cp-server"],
    prefix: "KAFKA_",
    aliases: &[],
    log_dir: DATA,
    log_dir_without_variables: DATA,
    declared_volume: Some(DATA),
    properties_files: &[],
    prefers_its_file: false,
};

static IMAGES: [Image; 4] = [
    // Source: KafkaDockerWrapper.prepareServerConfigs; ServerLogConfigs.LOG_DIR_DEFAULT; docker/server.properties.
    Image {
        names: &["apache/kafka", "apache/kafka-native"],
        prefix: "KAFKA_",
        aliases: &[],
        log_dir: "/tmp/kafka-logs",
        log_dir_without_variables: COMBINED_LOGS,
        declared_volume: Some(DATA),
        properties_files: &[
            "/mnt/shared/config/server.properties",
            "/etc/kafka/docker/server.properties",
            "/opt/kafka/config/server.properties",
        ],
        prefers_its_file: false,
    },
    CONFLUENT,
    Image {
        names: &["confluent-local"],
        log_dir: COMBINED_LOGS,
        log_dir_without_variables: COMBINED_LOGS,
        ..CONFLUENT
    },
    // Source: kafka_create_alias_environment_variables and kafka_initialize in libkafka.sh.
    Image {
        names: &["bitnami/kafka", "bitnamilegacy/kafka"],
        prefix: "KAFKA_CFG_",
        aliases: &[
            "CONTROLLER_QUORUM_VOTERS",
            "DEFAULT_REPLICATION_FACTOR",
            "LOG_DIRS",
            "OFFSETS_TOPIC_REPLICATION_FACTOR",
            "TRANSACTION_STATE_LOG_MIN_ISR",
            "TRANSACTION_STATE_LOG_REPLICATION_FACTOR",
        ],
        log_dir: "/bitnami/kafka/data",
        log_dir_without_variables: "/bitnami/kafka/data",
        declared_volume: None,
        properties_files: &[
            "/bitnami/kafka/config/server.properties",
            "/opt/bitnami/kafka/config/server.properties",
            "/opt/bitnami/kafka/conf/server.properties",
        ],
        prefers_its_file: true,
    },
];

/// An image's name without its tag and its digest.
pub(super) fn repository(image: &str) -> &str {
    let last_part = image.rfind('/').map_or(0, |slash| slash + 1);
    &image[..image[last_part..].find([':', '@']).map_or(image.len(), |length| last_part + length)]
}

/// Whether a path is this directory, or inside it.
pub(super) fn is_inside(path: &str, directory: &str) -> bool {
    path.strip_prefix(directory.trim_end_matches('/')).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Whether a volume at `mount` has the directory. `declared` is a volume of the image that applies.
pub(super) fn holds(mount: &str, directory: &str, declared: Option<&str>) -> bool {
    let is_hidden = declared.is_some_and(|declared| is_inside(directory, declared) && !is_inside(mount, declared));
    !mount.is_empty() && is_inside(directory, mount) && !is_hidden
}

/// The prefix of the variables that an image turns into settings. Of wurstmeister's image, only that is known.
/// Source: start-kafka.sh in wurstmeister/kafka-docker.
pub(super) fn variable_prefix(image: &str) -> Option<&'static str> {
    let is_other = repository(image).ends_with("wurstmeister/kafka");
    Image::named(image).map(|known| known.prefix).or(is_other.then_some("KAFKA_"))
}

/// Whether the internal topics have one replica unless a variable says otherwise, as in Kafka's sample file.
/// Source: kafka_initialize in Bitnami's libkafka.sh; wurstmeister's start-kafka.sh; configureDefaults of confluent-local.
pub(super) fn has_sample_defaults(image: &str) -> bool {
    ["bitnami/kafka", "bitnamilegacy/kafka", "wurstmeister/kafka", "confluent-local"]
        .iter()
        .any(|name| repository(image).ends_with(name))
}

/// The version of Kafka in a known image. Confluent Platform 7.x has Kafka 3.x, and 8.x has 4.x.
pub(super) fn kafka_version(image: &str) -> Option<(u32, u32)> {
    Image::named(image)?;
    let (major, minor) = major_and_minor(image[repository(image).len()..].strip_prefix(':')?)?;
    let is_confluent = ["cp-", "confluent-"].iter().any(|part| repository(image).contains(part));
    Some((if is_confluent { major.saturating_sub(4) } else { major }, minor))
}

/// Of a version such as `3.9.1`. Without a minor version, it means the newest.
pub(super) fn major_and_minor(version: &str) -> Option<(u32, u32)> {
    let mut numbers = version.split(['.', '-', '@']).map(|number| number.parse().ok());
    Some((numbers.next()??, numbers.next().flatten().unwrap_or(u32::MAX)))
}

impl Image {
    pub fn named(image: &str) -> Option<&'static Image> {
        let is_named =
            |name: &&str| repository(image).strip_suffix(name).is_some_and(|it| it.is_empty() || it.ends_with('/'));
        IMAGES.iter().find(|image| image.names.iter().any(is_named))
    }

    /// The variable by which it sets one of Kafka's settings.
    pub fn variable(&self, setting: &str) -> String {
        crate::notation::variable(self.prefix, setting)
    }

    pub fn reads(&self, variable: &str, setting: &str) -> bool {
        variable == self.variable(setting)
            || variable.strip_prefix("KAFKA_").is_some_and(|rest| self.aliases.contains(&rest))
    }

    /// Whether the first variable replaces its whole default configuration, without which the broker doesn't start.
    pub fn drops_defaults_for_variables(&self) -> bool {
        self.log_dir != self.log_dir_without_variables
    }

    pub fn default_log_dir(&self, has_variables: bool) -> &'static str {
        if has_variables { self.log_dir } else { self.log_dir_without_variables }
    }
}
