//! The lab (the runner of stories on a real Kafka) names a missing tool and how to get it, and does not trust an
//! interrupted download. Java and Maven are fakes, steered by the `FAKE_…` variables. The action `find` only locates
//! or downloads Kafka. The fake Maven adds a line to the file `maven` each time it runs.

use nix::sys::signal::Signal;

use super::sandbox::{Sandbox, wait};

#[test]
fn kafka_is_found_where_it_was_put() {
    let sandbox = Sandbox::new();
    let output = sandbox.run("find", &[]);
    assert!(output.contains("found with java\n"), "{output}");
    assert!(!sandbox.folder.join("maven").exists(), "nothing is fetched twice");
    assert!(sandbox.cache().join("bootstrap.checkpoint").exists());
}

#[test]
fn without_java_the_lab_says_how_to_get_it() {
    let sandbox = Sandbox::new();
    sandbox.remove("java");
    let output = sandbox.run("find", &[]);
    assert!(output.contains("Java is missing (java: No such file"), "{output}");
    assert!(output.contains("apt install openjdk-25-jre-headless"), "{output}");
    assert!(output.contains("JAVA_HOME"), "{output}");
}

#[test]
fn a_java_that_is_too_old_is_named() {
    let sandbox = Sandbox::new();
    let output = sandbox.run("find", &[("FAKE_VERSION", "11.0.2")]);
    assert!(output.contains("needs Java 25, java is openjdk version \"11.0.2\""), "{output}");
    assert!(output.contains("apt install openjdk-25-jre-headless"), "{output}");
}

#[test]
fn java_home_goes_before_the_path() {
    let sandbox = Sandbox::new();
    let home = sandbox.folder.join("jdk");
    std::fs::create_dir_all(home.join("bin")).expect("a folder");
    std::fs::rename(sandbox.folder.join("bin/java"), home.join("bin/java")).expect("a script to move");
    let home = home.display().to_string();
    let output = sandbox.run("find", &[("JAVA_HOME", &home)]);
    assert!(output.contains(&format!("found with {home}/bin/java")), "{output}");
    let output = sandbox.run("find", &[("JAVA_HOME", "/nowhere")]);
    assert!(output.contains("Java is missing (/nowhere/bin/java: No such file"), "{output}");
}

#[test]
fn without_maven_the_lab_says_how_to_get_it() {
    let sandbox = Sandbox::new();
    sandbox.empty_cache();
    sandbox.remove("mvn");
    let output = sandbox.run("find", &[]);
    assert!(output.contains("Maven is missing (No such file"), "{output}");
    assert!(output.contains("apt install maven"), "{output}");
}

#[test]
fn a_download_that_broke_is_not_used() {
    let sandbox = Sandbox::new();
    sandbox.empty_cache();
    let output = sandbox.run("find", &[("FAKE_DOWNLOAD", "breaks")]);
    assert!(output.contains("Maven could not get Kafka"), "{output}");
    assert!(output.contains("the connection was lost"), "{output}");
    let output = sandbox.run("find", &[("FAKE_DOWNLOAD", "empty")]);
    assert!(output.contains("Maven could not get Kafka"), "{output}");
    assert!(!sandbox.cache().join("libs").exists());
    // After the download, the lab starts nodes to archive their classes. The fake node dies with this text, and getting
    // that far shows that the jars were found.
    let output = sandbox.run("find", &[("FAKE_DEATH", "no Kafka here")]);
    assert!(output.contains("no Kafka here"), "{output}");
    assert!(sandbox.cache().join("libs.complete").exists());
    let fetched = std::fs::read_to_string(sandbox.folder.join("maven")).expect("what Maven was asked for");
    assert_eq!(fetched.lines().count(), 3);
}

#[test]
fn a_download_that_is_interrupted_leaves_no_partial_cache() {
    for signal in [Signal::SIGINT, Signal::SIGKILL] {
        let sandbox = Sandbox::new();
        sandbox.empty_cache();
        let run = sandbox.spawn("find", &[("FAKE_DOWNLOAD", "hangs")]);
        wait("Maven", || sandbox.folder.join("maven").exists());
        run.signal(signal);
        run.end();
        assert!(!sandbox.cache().join("libs.complete").exists());
        assert!(!sandbox.cache().join("libs").exists());
        if signal == Signal::SIGINT {
            wait("the end of Maven", || sandbox.is_clean());
        }
        let output = sandbox.run("find", &[("FAKE_DEATH", "no Kafka here")]);
        assert!(output.contains("no Kafka here"), "{output}");
        let entries = std::fs::read_dir(sandbox.cache()).expect("the cache");
        let names = entries.filter_map(|entry| entry.ok()?.file_name().into_string().ok());
        let left: Vec<String> = names.filter(|name| name.ends_with(".new")).collect();
        assert!(left.is_empty(), "{left:?}");
    }
}

#[test]
fn a_cache_that_cannot_be_written_is_named() {
    let sandbox = Sandbox::new();
    let file = sandbox.folder.join("a-file");
    std::fs::write(&file, "").expect("a file");
    let output = sandbox.run("find", &[("XDG_CACHE_HOME", &file.display().to_string())]);
    assert!(output.contains("Kafka cannot be kept in"), "{output}");
    assert!(output.contains("a-file/highwater"), "{output}");
    assert!(output.contains("XDG_CACHE_HOME may name another folder"), "{output}");
    let output = sandbox.run("find", &[("XDG_CACHE_HOME", "")]);
    assert!(output.contains("neither XDG_CACHE_HOME nor HOME says where Kafka can be kept"), "{output}");
}

#[test]
fn without_the_right_to_mount_the_lab_says_what_capacity_needs() {
    let sandbox = Sandbox::new();
    sandbox.install("mount", "#!/bin/sh\necho 'mount: must be superuser to use mount.' >&2\nexit 32\n");
    let output = sandbox.run("record-with-capacity", &[]);
    assert!(output.contains("(mount: must be superuser to use mount.)"), "{output}");
    assert!(output.contains("unshare --user --map-root-user --mount"), "{output}");
    assert!(sandbox.nodes().is_empty() && sandbox.is_clean());
}
