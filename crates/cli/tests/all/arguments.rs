//! Argument parsing, and the exit statuses that scripts rely on.

use std::path::PathBuf;
use std::process::{Command, Stdio};

const PROGRAM: &str = env!("CARGO_BIN_EXE_highwater");

/// An invocation, its exit status, and text that its standard output contains; "" means that it must be empty.
/// `highwater` below replaces `RULE0` and `RULE1`. The test creates the files, including one named `help`.
const INVOCATIONS: &[(&str, i32, &str)] = &[
    ("", 1, ""),
    ("help", 0, "fuzz"),
    ("--help", 0, "fuzz"),
    ("-h", 0, "fuzz"),
    ("run --help", 0, "highwater run"),
    ("fuzz -h", 0, "--seeds"),
    ("--version", 0, concat!("highwater ", env!("CARGO_PKG_VERSION"), "\n")),
    ("-V", 0, concat!("highwater ", env!("CARGO_PKG_VERSION"), "\n")),
    ("list", 0, "the_life_of_a_batch\n"),
    ("list more", 1, ""),
    ("lst", 1, ""),
    ("RUN small.story", 1, ""),
    ("run", 1, ""),
    ("run small.story", 0, "of model time"),
    ("run small.story small.story", 1, ""),
    ("run -- -dash.story", 0, "of model time"),
    ("run --no-such-file", 1, ""),
    ("run help", 0, "of model time"),
    ("trace", 1, ""),
    ("trace small.story", 0, "of model time"),
    ("check", 1, ""),
    ("check small.story -- -dash.story", 0, ""),
    ("check small.story missing.story", 1, ""),
    ("import", 1, ""),
    ("import topics.txt -- -topics.txt", 0, "topic orders"),
    ("plan topics.txt", 0, "Your cluster"),
    ("plan -- -topics.txt", 0, "Your cluster"),
    ("digests more", 1, ""),
    ("budget more", 1, ""),
    ("bless more", 1, ""),
    ("fuzz --seeds 0", 0, "0 seeds from 1,"),
    ("fuzz --seeds 9 --from +7 --seeds 0", 0, "0 seeds from 7,"),
    ("fuzz --seeds 1 --minutes 0", 0, "1 seeds from 1,"),
    ("fuzz --seeds 0 --minutes 18446744073709551615", 0, "0 seeds"),
    ("fuzz --groups --groups --transactions --controllers 3 --seeds 0", 0, "0 seeds"),
    ("fuzz --seeds 0 --without RULE0,RULE1 --without RULE1", 0, "0 seeds"),
    ("fuzz --seeds", 1, ""),
    ("fuzz --seeds -1", 1, ""),
    ("fuzz --seeds many", 1, ""),
    ("fuzz --seed 0", 1, ""),
    ("fuzz --seeds 0 --controllers 0", 1, ""),
    ("fuzz --seeds 0 --controllers 99", 1, ""),
    ("fuzz --seeds 0 --without nothing", 1, ""),
    ("fuzz --seeds 0 mutations", 1, ""),
    ("fuzz mutations --seeds 0 --from 3 --minutes 1 --without RULE0", 1, "nothing in 0 seeds"),
    ("lab nothing", 1, ""),
    ("lab run", 1, ""),
    ("lab compare", 1, ""),
    ("lab record", 1, ""),
    ("lab record --twice --no-load", 1, ""),
    ("lab", LAB_HELP.0, LAB_HELP.1),
    ("lab help", LAB_HELP.0, LAB_HELP.1),
    ("lab --help", LAB_HELP.0, LAB_HELP.1),
];

/// The exit status and output of asking for the lab's help, which fails in a build without the lab.
const LAB_HELP: (i32, &str) = if cfg!(feature = "lab") { (0, "Java 25") } else { (1, "") };

struct Output {
    status: i32,
    stdout: String,
    stderr: String,
}

fn folder() -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("arguments");
    std::fs::create_dir_all(&folder).unwrap();
    folder
}

/// Runs the program with these arguments, in which `RULE0` and `RULE1` stand for the names of two safety rules.
fn highwater(line: &str) -> Output {
    let rules = replication::base::rule::Rule::ALL;
    let line = line.replace("RULE0", rules[0].name()).replace("RULE1", rules[1].name());
    let mut command = Command::new(PROGRAM);
    let output = command.args(line.split_whitespace()).current_dir(folder()).stdin(Stdio::null()).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    Output { status: output.status.code().unwrap(), stdout: text(output.stdout), stderr: text(output.stderr) }
}

#[test]
fn invocations_have_their_meaning_and_exit_status() {
    for name in ["small.story", "-dash.story", "help"] {
        std::fs::write(folder().join(name), "cluster brokers=1\n").unwrap();
    }
    for name in ["topics.txt", "-topics.txt"] {
        std::fs::write(folder().join(name), "Topic: orders Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\n").unwrap();
    }
    for (line, status, printed) in INVOCATIONS {
        let output = highwater(line);
        assert_eq!(output.status, *status, "highwater {line}: {}", output.stderr);
        assert!(output.stdout.contains(printed), "highwater {line}: {}", output.stdout);
        assert!(!printed.is_empty() || output.stdout.is_empty(), "highwater {line}: {}", output.stdout);
        assert!(*status == 0 || !output.stderr.is_empty(), "highwater {line} fails without a message");
    }
}

#[test]
fn every_command_has_its_own_help() {
    let usage = highwater("--help").stdout;
    let listed = usage.lines().skip_while(|line| *line != "Commands:").skip(1);
    let commands = Vec::from_iter(listed.map_while(|line| line.split_whitespace().next()));
    assert!(commands.contains(&"plan"), "{usage}");
    for command in commands.into_iter().filter(|command| *command != "help") {
        let help = highwater(&format!("help {command}")).stdout;
        assert!(help.contains(&format!("Usage: highwater {command}")), "{help}");
        if command != "lab" || cfg!(feature = "lab") {
            assert_eq!(highwater(&format!("{command} --help")).stdout, help);
        }
    }
}

#[test]
fn a_value_may_follow_an_equals_sign() {
    assert!(highwater("fuzz --seeds=1 --from=5 --minutes=0").stdout.starts_with("1 seeds from 5,"));
}

#[test]
fn mistyped_commands_options_and_rules_get_a_suggestion() {
    let rule = format!("'{}'", replication::base::rule::Rule::ALL[0].name());
    for (line, suggestion) in
        [("chek", "'check'"), ("rnu", "'run'"), ("fuzz --seed 1", "'--seeds'"), ("fuzz --without RULE0x", &rule)]
    {
        let message = highwater(line).stderr;
        assert!(message.lines().any(|line| line.contains("similar") && line.contains(suggestion)), "{message}");
    }
}

#[test]
fn too_many_minutes_are_reduced_with_a_warning() {
    let output = highwater("fuzz --seeds 0 --minutes 99");
    assert_eq!(output.status, 0);
    assert_eq!(output.stderr, "warning: --minutes 99 is above the limit; running 50 minutes\n");
    assert_eq!(highwater("fuzz --seeds 0 --minutes 50").stderr, "");
}

#[cfg(unix)]
#[test]
fn bash_completes_commands_and_options() {
    let complete = |words: &str| {
        let script = format!(
            r#"eval "$("$0" completions bash)"; COMP_WORDS=({words}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1))
            _highwater highwater "${{COMP_WORDS[COMP_CWORD]}}" "${{COMP_WORDS[COMP_CWORD - 1]}}"; echo "${{COMPREPLY[@]}}""#
        );
        String::from_utf8(Command::new("bash").args(["-c", &script, PROGRAM]).output().unwrap().stdout).unwrap()
    };
    assert_eq!(complete("highwater tr"), "trace\n");
    assert_eq!(complete("highwater fuzz --se"), "--seeds\n");
}

/// `script` of util-linux runs a command on a pseudo-terminal.
#[cfg(target_os = "linux")]
#[test]
fn progress_is_shown_only_on_a_terminal() {
    assert_eq!(highwater("fuzz --seeds 1 --minutes 0").stderr, "");
    let line = format!("stty cols 80 rows 24; '{PROGRAM}' fuzz --seeds 1 --minutes 0");
    let mut script = Command::new("script");
    let output = script.args(["-qec", &line, "/dev/null"]).env("TERM", "xterm").env_remove("NO_COLOR").output();
    let screen = String::from_utf8(output.expect("`script` of util-linux is installed").stdout).unwrap();
    assert!(screen.contains("/1 seeds, ") && screen.contains("1 seeds from 1,"), "{screen}");
}
