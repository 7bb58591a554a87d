use super::*;

/// Configurations as people write them, each followed by what is read from it.
const FILE: &str = "tests/configurations.md";

#[test]
fn configurations_are_read_and_their_mistakes_named() {
    let text = std::fs::read_to_string(FILE).expect("the file is there");
    let mut parts = text.split("\n```");
    let mut actual = parts.next().unwrap_or_default().to_owned();
    // A configuration, the text below it, its report, and the text up to the next one.
    while let Some(fence) = parts.next() {
        let (_, code) = fence.split_once('\n').expect("a fence has a language");
        let (_, _, after) = (parts.next(), parts.next(), parts.next());
        let read = Configuration::read(code, None);
        let report = read.map_or_else(|why| why, |read| read.to_string());
        actual += &format!(
            "\n```{fence}\n```\n\n```text\n{}\n```{}",
            report.trim_end(),
            after.unwrap_or_default()
        );
    }
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(FILE, &actual).expect("the file can be written");
    }
    assert!(
        actual == text,
        "{FILE} differs from what is read; BLESS=1 updates it"
    );
}

#[test]
fn amounts_are_read_in_every_notation() {
    use Amount::{Flag, Number, Time, Word};
    for (text, expected) in [
        ("1s", Time(1_000.0)),
        ("\"500ms\"", Time(500.0)),
        ("1h30m", Time(5_400_000.0)),
        ("2 * time.Second", Time(2_000.0)),
        ("time.Minute", Time(60_000.0)),
        ("Duration::from_millis(700)", Time(700.0)),
        ("3 seconds", Time(3_000.0)),
        ("0.7", Number(0.7)),
        ("65_536", Number(65_536.0)),
        ("off", Flag(false)),
        ("10.0.0.5", Word("10.0.0.5".to_owned())),
    ] {
        assert_eq!(Amount::read(text), expected, "{text}");
    }
    assert_eq!(Amount::read_like("2000", "15000ms"), Time(2_000.0));
}

#[test]
fn the_documentation_lists_every_setting() {
    const FILE: &str = "docs/settings.md";
    const HEADING: &str = "\n## Known settings\n";
    let text = std::fs::read_to_string(FILE).expect("the file is there");
    let (before, _) = text.split_once(HEADING).expect("the list has a heading");
    let mut actual = format!("{before}{HEADING}");
    for system in SYSTEMS.iter() {
        actual += &format!(
            "\n### {}\n\nSimulated as `protocol {}`.\n\n| setting | default | meaning |\n|---|---|---|\n",
            system.name, system.protocol
        );
        for key in &system.keys {
            let names = key.names.join("`, `");
            let (usual, is) = (key.usual, key.is());
            let effect = key.concept.filter(|concept| !concept.too_low.is_empty());
            let effect = effect.map_or(String::new(), |own| {
                format!(". Too low: {}. Too high: {}", own.too_low, own.too_high)
            });
            let fixed = if key.is_fixed { " (fixed)" } else { "" };
            actual += &format!("| `{names}`{fixed} | `{usual}` | {is}{effect} |\n");
        }
    }
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(FILE, &actual).expect("the file can be written");
    }
    assert!(
        actual == text,
        "{FILE} differs from the table of settings; BLESS=1 updates it"
    );
}
