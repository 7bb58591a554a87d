//! Tests of graph imports: the files in `tests/graphs`, the output of common tools, and random graphs that
//! are written and read in every format.
//!
//! `PROPTEST_RNG_SEED=7 PROPTEST_CASES=5000 cargo test --no-default-features --test native graphs::` tries other
//! graphs.

use std::collections::BTreeSet;

use proptest::prelude::*;
use proptest::sample::Index;

use watercooler::session::encoding;
use watercooler::session::import::{self, Graph, GraphForm};

fn read(name: &str, bytes: &[u8]) -> Result<Graph, String> {
    let text = encoding::text(bytes)?.text;
    let form = import::form_of(name, &text).ok_or("no graph")?;
    import::read(form, &text).map_err(|e| e.to_string())
}

/// Returns the nodes of a graph and its links, by label, on one line.
fn line(graph: &Graph) -> String {
    let links = graph.links.iter();
    let links = links.map(|&(a, b)| format!("{}-{}", graph.labels[a], graph.labels[b]));
    let links: Vec<String> = links.collect();
    format!("{} | {}", graph.labels.join(" "), links.join(" "))
}

#[track_caller]
fn assert_reads(name: &str, bytes: &[u8], graph: &str, notes: &[&str]) {
    let text = String::from_utf8_lossy(bytes);
    let read = read(name, bytes).unwrap_or_else(|why| panic!("{name}: {why}\n{text}"));
    assert_eq!(line(&read), graph, "{name}\n{text}");
    assert_eq!(read.notes, notes, "{name}\n{text}");
}

#[track_caller]
fn assert_refused(name: &str, text: &str, why: &str) {
    assert_eq!(
        read(name, text.as_bytes()),
        Err(why.to_owned()),
        "{name}\n{text}"
    );
}

const HEADING: &str = "line 1 read as a heading";
const DIRECTED: &str = "edge directions left out: links go both ways here";
const DATA: &str = "data, like colours and weights, left out";
const ADJACENCY: &str =
    "read as an adjacency list: the first name in a line is linked to all others in it";
const MATRIX: &str = "read as an adjacency matrix: every value except 0 is a link";

#[test]
fn every_example_file_is_read_or_refused_with_its_format() {
    let file = |name: &str| {
        let path = format!("{}/tests/graphs/{name}", env!("CARGO_MANIFEST_DIR"));
        std::fs::read(&path).unwrap_or_else(|e| panic!("{path}: {e}"))
    };
    for (name, graph, notes) in [
        (
            "names-with-spaces.csv",
            "Mary Ann Smith Tom Jones Eve Stone | Mary Ann Smith-Tom Jones Mary Ann Smith-Eve Stone Tom Jones-Eve Stone",
            &[HEADING][..],
        ),
        (
            "id-column-first.csv",
            "a b c | a-b a-c b-c",
            &[HEADING, "the column id left out"],
        ),
        (
            "excel-sep.csv",
            "A B C | A-B B-C",
            &["line 2 read as a heading"],
        ),
        (
            "matrix.csv",
            "A B C D E | A-B A-D B-D",
            &[MATRIX, DIRECTED, "2 edges from a node to itself left out"],
        ),
        ("adjacency-list.csv", "a b c d | a-b a-c b-d", &[ADJACENCY]),
        ("snap.txt", "0 1 2 | 0-1 1-2", &[]),
        ("tiny.gml", "A B | A-B", &[]),
        ("node-link.json", "A B | A-B", &[]),
        ("labels.graphml", "New York Chicago | New York-Chicago", &[]),
        ("labels.dot", "Ada Lovelace Tom | Ada Lovelace-Tom", &[]),
        ("doctype.graphml", "a b | a-b", &[]),
    ] {
        assert_reads(name, &file(name), graph, notes);
    }
    assert_eq!(
        read("latin1.csv", &file("latin1.csv")),
        Err("line 2: this is not UTF-8: the byte E9 is no character; save it again as UTF-8 (in Excel: CSV UTF-8)".to_owned())
    );
}

#[test]
fn the_dialects_of_tools_are_read() {
    let after = |lines: &str| format!("extra columns in {lines}, such as a weight, left out");
    let (one, two, three) = (after("1 line"), after("2 lines"), after("3 lines"));
    for (name, text, graph, notes) in [
        // Gephi, Cytoscape, STRING.
        (
            "edges.csv",
            "Source,Target,Type,Id,Label,timeset,Weight\n1,2,Undirected,0,,,1.0\n2,3,Undirected,1,,,2.5\n",
            "1 2 3 | 1-2 2-3",
            &[HEADING, "the columns Type, Id, Label and 2 more left out"][..],
        ),
        (
            "edges.csv",
            "Source;Target;Type;Weight\n\"A; B\";C;Directed;1,0\n",
            "A; B C | A; B-C",
            &[HEADING, "the columns Type and Weight left out", DIRECTED],
        ),
        (
            "a.sif",
            "Ada pp Tod Flo\nTod pd Flo\nLoner\n",
            "Ada Tod Flo Loner | Ada-Tod Ada-Flo Tod-Flo",
            &["the kinds of links left out"],
        ),
        (
            "a.sif",
            "Ada L\tinteracts with\tTod M\n",
            "Ada L Tod M | Ada L-Tod M",
            &["the kinds of links left out"],
        ),
        (
            "a.tsv",
            "#node1\tnode2\tnode1_string_id\tnode2_string_id\tscore\nTP53\tMDM2\t9606.E1\t9606.E2\t0.999\n",
            "TP53 MDM2 | TP53-MDM2",
            &["the columns node1_string_id, node2_string_id and score left out"],
        ),
        // NetworkX, igraph, R, pandas, numpy.
        ("a.edgelist", "0 1 {}\n1 2 {}\n", "0 1 2 | 0-1 1-2", &[&two]),
        (
            "a.edgelist",
            "a b {'weight': 3, 'color': 'red'}\nb c {'weight': 7}\n",
            "a b c | a-b b-c",
            &[&two],
        ),
        (
            "a.edgelist",
            "a,b,{'weight': 3, 'color': 'red'}\nb,c\n",
            "a b c | a-b b-c",
            &[&one],
        ),
        (
            "a.adjlist",
            "#/usr/bin/python x.py\n#  \n0 1 2\n1 2\n2\n3\n",
            "0 1 2 3 | 0-1 0-2 1-2",
            &[ADJACENCY],
        ),
        (
            "a.ncol",
            "Ada Tod 1\nTod Flo 2\n",
            "Ada Tod Flo | Ada-Tod Tod-Flo",
            &[&two],
        ),
        (
            "a.csv",
            "\"\",\"from\",\"to\"\n\"1\",\"ada\",\"tod\"\n\"2\",\"tod\",\"flo\"\n",
            "ada tod flo | ada-tod tod-flo",
            &[HEADING, "the column without a heading left out"],
        ),
        (
            "a.csv",
            "\"V1\",\"V2\"\n\"ada\",\"tod\"\n\"tod\",\"flo\"\n",
            "ada tod flo | ada-tod tod-flo",
            &[HEADING],
        ),
        (
            "a.txt",
            "\"from\" \"to\"\n\"1\" \"ada\" \"tod\"\n\"2\" \"tod\" \"flo\"\n",
            "ada tod flo | ada-tod tod-flo",
            &[HEADING, "the column without a heading left out"],
        ),
        (
            "a.csv",
            ",source,target\n0,ada,tod\n1,tod,flo\n",
            "ada tod flo | ada-tod tod-flo",
            &[HEADING, "the column without a heading left out"],
        ),
        (
            "a.txt",
            "0.0e+00 1.0e+00 0.0e+00\n1.0e+00 0.0e+00 1.0e+00\n0.0e+00 1.0e+00 0.0e+00\n",
            "1 2 3 | 1-2 2-3",
            &[MATRIX, "its nodes have no names and are numbered from 1"],
        ),
        // SNAP, KONECT, the Network Repository.
        (
            "wiki.txt",
            "# Directed graph: wiki.txt \n# FromNodeId\tToNodeId\n30\t1412\n30\t3352\n",
            "30 1412 3352 | 30-1412 30-3352",
            &[],
        ),
        (
            "out.karate",
            "% sym positive\n% 78 34 34\n1 2 1 1082040961\n1 3 1 1082040961\n2 4 1 1082040961\n",
            "1 2 3 4 | 1-2 1-3 2-4",
            &[&three],
        ),
        (
            "a.mtx",
            "%%MatrixMarket matrix coordinate pattern symmetric\n% x\n4 4 2\n2 1\n3 1\n",
            "1 2 3 4 | 1-2 1-3",
            &[],
        ),
        (
            "a.edges",
            "% sym\n3 3 2\n2 1\n3 1\n",
            "1 2 3 | 1-2 1-3",
            &[],
        ),
        // Spreadsheets.
        (
            "a.csv",
            "Quelle;Ziel;Gewicht\r\nMüller, Jan;Groß, Eva;0,5\r\nGroß, Eva;Ü;1,25\r\n",
            "Müller, Jan Groß, Eva Ü | Müller, Jan-Groß, Eva Groß, Eva-Ü",
            &[HEADING, "the column Gewicht left out"],
        ),
        ("a.csv", "a;b;0,5\nb;c;1,25\n", "a b c | a-b b-c", &[&two]),
        ("a.tsv", "a\tb\t\t\nb\tc\t\t\n", "a b c | a-b b-c", &[]),
        (
            "a.csv",
            "source,target,note\na,b,\"two\nlines\"\nb,c,x\n",
            "a b c | a-b b-c",
            &[HEADING, "the column note left out"],
        ),
        (
            "a.csv",
            "from_id,to_id,from_name,to_name\n1,2,Ada,Tod\n2,3,Tod,Flo\n",
            "Ada Tod Flo | Ada-Tod Tod-Flo",
            &[HEADING],
        ),
        (
            "a.csv",
            "person,friend,since\nada,tod,2001\ntod,flo,2004\n",
            "ada tod flo | ada-tod tod-flo",
            &[HEADING, "the column since left out"],
        ),
        (
            "a.csv",
            "Sender,Recipient,Date,Subject\na@x,b@x,2001-01-01,\"Hi, you\"\n",
            "a@x b@x | a@x-b@x",
            &[HEADING, "the columns Date and Subject left out"],
        ),
        (
            "a.csv",
            "x,y\n1,2\n2,3\n",
            "1 2 3 | 1-2 2-3",
            &[
                HEADING,
                "the columns x and y read as the two ends of each link",
            ],
        ),
        (
            "a.csv",
            "1,ada,tod\n2,tod,flo\n",
            "ada tod flo | ada-tod tod-flo",
            &["the first column, of line numbers, left out"],
        ),
        (
            "a.csv",
            "ada,tod,2001-01-01\ntod,flo,2001-01-02\n",
            "ada tod flo | ada-tod tod-flo",
            &[&two],
        ),
        (
            "a.csv",
            "Mary Ann,Tod\nLone Wolf\n",
            "Mary Ann Tod Lone Wolf | Mary Ann-Tod",
            &[],
        ),
        (
            "a.csv",
            "Mary Ann|Tod\nTod|Flo\n",
            "Mary Ann Tod Flo | Mary Ann-Tod Tod-Flo",
            &[],
        ),
        (
            "a.csv",
            "Ada -> Tod\nTod -> Flo\n",
            "Ada Tod Flo | Ada-Tod Tod-Flo",
            &[],
        ),
        (
            "a.csv",
            "Ada, Tod\nTod ,Flo\n",
            "Ada Tod Flo | Ada-Tod Tod-Flo",
            &[],
        ),
        (
            "names.txt",
            "Mary Ann,Tom\nTom,Eve\n",
            "Mary Ann Tom Eve | Mary Ann-Tom Tom-Eve",
            &[],
        ),
        (
            "pairs.txt",
            "ada tod\ntod flo\nflo max\n",
            "ada tod flo max | ada-tod tod-flo flo-max",
            &[],
        ),
        // Shapes.
        (
            "a.txt",
            "a: b, c\nb: c, d\n",
            "a b c d | a-b a-c b-c b-d",
            &[ADJACENCY],
        ),
        (
            "a.csv",
            "name,friend1,friend2\nAda,Tod,Flo\nTod,Flo,Max\n",
            "Ada Tod Flo Max | Ada-Tod Ada-Flo Tod-Flo Tod-Max",
            &[HEADING, ADJACENCY],
        ),
        (
            "a.txt",
            "0 1 2 3\n1 2\n2\n",
            "0 1 2 3 | 0-1 0-2 0-3 1-2",
            &[ADJACENCY],
        ),
        (
            "a.csv",
            ",A,B,C\nA,,1,\nB,1,,1\nC,,1,\n",
            "A B C | A-B B-C",
            &[MATRIX],
        ),
        (
            "a.csv",
            "node;A;B;C\nA;0;0,5;0\nB;0,5;0;2\nC;0;2;0\n",
            "A B C | A-B B-C",
            &[MATRIX],
        ),
        (
            "a.csv",
            ",A,B,C\nC,0,1,0\nA,0,1,0\nB,1,0,1\n",
            "C A B | C-B A-B",
            &[MATRIX],
        ),
        (
            "a.csv",
            "A,B,C,D\n0,1,0,0\n1,0,1,0\n0,1,0,1\n0,0,1,0\n",
            "A B C D | A-B B-C C-D",
            &[MATRIX],
        ),
        (
            "a.txt",
            "\"A\" \"B\" \"C\"\n\"A\" 0 1 0\n\"B\" 1 0 1\n\"C\" 0 1 0\n",
            "A B C | A-B B-C",
            &[MATRIX],
        ),
        // GML, Pajek, GEXF, GraphML, DOT.
        (
            "a.txt",
            "graph [\n  directed 1\n  node [ id 0 label \"Jos&#233;\" ]\n  node [ id 1 graphics [ x 1.0 ] ]\n  edge [ source 0 target 1 ]\n]\n",
            "José 1 | José-1",
            &[DATA, DIRECTED],
        ),
        (
            "a.gml",
            "Creator \"x\"\ngraph\n[\n  node\n  [\n    id 1\n  ]\n]\n",
            "1 | ",
            &[],
        ),
        (
            "a.net",
            "*Vertices 3\n1 \"New York\" 0.1 0.2\n2 Chicago\n*Edges\n1 2 1\n2 3\n",
            "New York Chicago 3 | New York-Chicago Chicago-3",
            &["weights left out"],
        ),
        (
            "a.txt",
            "*Network karate\n*vertices 4\n*arcs\n1 2\n*edgeslist\n3 4 1\n*partition x\n1\n",
            "1 2 3 4 | 1-2 1-3 3-4",
            &["everything except vertices and edges left out", DIRECTED],
        ),
        (
            "a.gexf",
            "<gexf xmlns=\"http://www.gexf.net/1.2draft\"><graph><nodes><node id=\"0\" label=\"Ada L\"/><node id=\"1\"/></nodes><edges><edge id=\"0\" source=\"0\" target=\"1\" weight=\"2\"/></edges></graph></gexf>",
            "Ada L 1 | Ada L-1",
            &[DATA],
        ),
        (
            "a.graphml",
            "<graphml xmlns:y=\"http://www.yworks.com/xml/graphml\"><graph edgedefault=\"directed\"><node id=\"n0\"><data key=\"d6\"><y:ShapeNode><y:NodeLabel>New\nYork<y:LabelModel/></y:NodeLabel></y:ShapeNode></data></node></graph></graphml>",
            "New York | ",
            &[DATA, DIRECTED],
        ),
        (
            "a.dot",
            "digraph { s1 [label=\"<f0> left|<f1> mid\"]; s2 [label=<<b>A&amp;B</b>>]; s1:f1 -> s2 [label=\"e\"]; s3 [label=\"\\N\"] }",
            "left mid A&B s3 | left mid-A&B",
            &["attributes, like colours and weights, left out", DIRECTED],
        ),
        // JSON.
        (
            "a.json",
            "{\"nodes\":[{\"name\":\"Myriel\"},{\"name\":\"Napoleon\"}],\"links\":[{\"source\":1,\"target\":0}]}",
            "Myriel Napoleon | Myriel-Napoleon",
            &[],
        ),
        (
            "a.json",
            "{\"directed\": false, \"nodes\": [{\"id\": \"a\"}, {\"id\": 3}], \"adjacency\": [[{\"id\": 3}], [{\"id\": \"a\"}]]}",
            "a 3 | a-3",
            &[],
        ),
        (
            "a.json",
            "{\"nodes\":[{\"id\":1,\"label\":\"Ada\"},{\"id\":2}],\"edges\":[{\"from\":1,\"to\":2}]}",
            "Ada 2 | Ada-2",
            &[],
        ),
        (
            "a.json",
            "{\"elements\":{\"nodes\":[{\"data\":{\"id\":\"1\",\"name\":\"Ada\"}},{\"data\":{\"id\":\"2\"}}],\"edges\":[{\"data\":{\"id\":\"e\",\"source\":\"1\",\"target\":\"2\"}}]}}",
            "Ada 2 | Ada-2",
            &[],
        ),
        (
            "a.json",
            "{\"graph\":{\"nodes\":{\"a\":{\"label\":\"Ada\"},\"b\":{}},\"edges\":[{\"source\":\"a\",\"target\":\"b\"}]}}",
            "Ada b | Ada-b",
            &[],
        ),
        (
            "a.json",
            "{\"a\":[\"b\",\"c\"],\"b\":[\"a\"]}",
            "a b c | a-b a-c",
            &["read as an adjacency list: each key is linked to the names in its list"],
        ),
        (
            "a.json",
            "[[\"a\",\"b\"],[\"b\",\"c\"]]",
            "a b c | a-b b-c",
            &[],
        ),
    ] {
        assert_reads(name, text.as_bytes(), graph, notes);
    }
}

#[test]
fn members_of_a_cluster_know_each_other() {
    const MEMBERS: &str = "read as a list of members: each is linked to all others";
    let down = "down in this list, but alive here: c; kill it for the same state";
    for (name, text, graph, notes) in [
        // serf members, with a member that left.
        (
            "a.txt",
            "a  10.0.0.1:7946  alive   dc=x\nb  10.0.0.2:7946  left    \nc  10.0.0.3:7946  failed  dc=x\n",
            "a c | a-c",
            &[MEMBERS, down, "left the cluster and left out: b"][..],
        ),
        // consul members, nomad server members
        (
            "a.log",
            "Node  Address         Status  Type    Build\na     10.0.0.1:8301  alive   server  1.20\nc     [fe80::1]:8301  failed  client  1.20\n",
            "a c | a-c",
            &[MEMBERS, down],
        ),
        // nodetool status: the members have no names, and there may be several headings.
        (
            "a.txt",
            "Datacenter: x\n=====\nStatus=Up/Down\n|/ State=Normal/Leaving\n--  Address   Load  Rack\nUN  10.0.0.1  9.5 KiB  r1\nDatacenter: y\n--  Address   Load  Rack\nUN  10.0.0.2  9.5 KiB  r2\n",
            "10.0.0.1 10.0.0.2 | 10.0.0.1-10.0.0.2",
            &[MEMBERS],
        ),
        // etcdctl member list, redis-cli cluster nodes: the name is not the id.
        (
            "a.txt",
            "8e9e05c52164694d, started, a, http://10.0.0.1:2380, false\n91bc3c398fb3c146, started, b, http://10.0.0.2:2380, false\n",
            "a b | a-b",
            &[MEMBERS],
        ),
        (
            "a.txt",
            "07c37dfeb235213a 10.0.0.1:6379@1 master - 0 1 connected 0-5460\n67ed2db8d677e59e 10.0.0.2:6379@1 myself,slave 07c37dfeb235213a 0 1 connected\n",
            "10.0.0.1:6379@1 10.0.0.2:6379@1 | 10.0.0.1:6379@1-10.0.0.2:6379@1",
            &[MEMBERS],
        ),
        // kubectl get nodes: there are no addresses.
        (
            "a.txt",
            "NAME   STATUS    ROLES   VERSION\nmaster Ready     <none>  v1.28.3\nc      NotReady  <none>  v1.28.3\n",
            "master c | master-c",
            &[MEMBERS, down],
        ),
        // serf members -format json
        (
            "a.json",
            "{\"members\":[{\"name\":\"a\",\"status\":\"alive\",\"tags\":{}},{\"name\":\"c\",\"status\":\"failed\"}]}",
            "a c | a-c",
            &[MEMBERS, down],
        ),
        // Docker Compose
        (
            "a.yaml",
            "version: \"3\"\nservices:\n  # one\n  a:\n    image: x\n  \"b\":\n    depends_on: [a]\nnetworks:\n  n: {}\n",
            "a b | a-b",
            &[MEMBERS],
        ),
    ] {
        assert_reads(name, text.as_bytes(), graph, notes);
    }
    // Links between addresses, and other tables with a status, are no such lists.
    let links = "source,target,status\n10.0.0.1,10.0.0.2,up\n";
    let left_out = [HEADING, "the column status left out"];
    assert_reads(
        "a.csv",
        links.as_bytes(),
        "10.0.0.1 10.0.0.2 | 10.0.0.1-10.0.0.2",
        &left_out,
    );
    assert_refused("a.txt", "name and status\nkill ada\n", "no graph");
}

#[test]
fn markup_around_a_graph_is_removed() {
    const NEARLY: &str = "read although it is not valid JSON";
    const NUMBERED: &str = "its nodes have no names and are numbered from 1";
    const KEYS: &str = "read as an adjacency list: each key is linked to the names in its list";
    let after = |lines: &str| format!("extra columns in {lines}, such as a weight, left out");
    let two = after("2 lines");
    for (name, text, graph, notes) in [
        // Brackets around lines and lists, unusual quotes, Markdown tables, and a printed matrix.
        (
            "a.txt",
            "(a, b)\n(b, c)\n(c, a)\n",
            "a b c | a-b a-c b-c",
            &[] as &[&str],
        ),
        ("a.txt", "[1, 2],\n[2, 3],\n", "1 2 3 | 1-2 2-3", &[]),
        (
            "a.txt",
            "(1, 2, {'weight': 3, 'x': 1})\n(2, 3, {'weight': 1, 'x': 2})\n",
            "1 2 3 | 1-2 2-3",
            &[&two],
        ),
        (
            "a.txt",
            "a: [b, c]\nb: [d]\n",
            "a b c d | a-b a-c b-d",
            &[ADJACENCY],
        ),
        (
            "a.txt",
            "a: b, c\nb: d\nc: a\n",
            "a b c d | a-b a-c b-d",
            &[ADJACENCY],
        ),
        (
            "a.csv",
            "source,target\n'Mary Ann','Tom Lee'\n'Tom Lee','Eve'\n",
            "Mary Ann Tom Lee Eve | Mary Ann-Tom Lee Tom Lee-Eve",
            &[HEADING],
        ),
        (
            "a.csv",
            "source,target\n“Lee, Ann”,“O’Brien”\n",
            "Lee, Ann O’Brien | Lee, Ann-O’Brien",
            &[HEADING],
        ),
        (
            "a.csv",
            "O'Brien,Rock 'n Roll\nEve,O'Brien\n",
            "O'Brien Rock 'n Roll Eve | O'Brien-Rock 'n Roll O'Brien-Eve",
            &[],
        ),
        (
            "a.md",
            "| source | target |\n|:--|---|\n| Mary Ann | b |\n| b | c, d |\n",
            "Mary Ann b c, d | Mary Ann-b b-c, d",
            &[HEADING],
        ),
        (
            "a.txt",
            "[[0 1 0]\n [1 0 1]\n [0 1 0]]\n",
            "1 2 3 | 1-2 2-3",
            &[MATRIX, NUMBERED],
        ),
        (
            "a.txt",
            "     [,1] [,2] [,3]\n[1,]    0    1    0\n[2,]    1    0    1\n[3,]    0    1    0\n",
            "1 2 3 | 1-2 2-3",
            &[MATRIX, NUMBERED],
        ),
        (
            "a.txt",
            "  A B C\nA 0 1 0\nB 1 0 1\nC 0 1 0\n",
            "A B C | A-B B-C",
            &[MATRIX],
        ),
        // Arrows of several shapes, in chains and before lists.
        (
            "a.txt",
            "a -> b\nb --> c\nc <-> a\n",
            "a b c | a-b a-c b-c",
            &[],
        ),
        (
            "a.txt",
            "a -> b -> c\nc -> d\n",
            "a b c d | a-b b-c c-d",
            &[],
        ),
        (
            "a.txt",
            "a → b\nb ↔ c\nc => d\n",
            "a b c d | a-b b-c c-d",
            &[],
        ),
        (
            "a.txt",
            "a->b,c\nb->d\nc->a\n",
            "a b c d | a-b a-c b-d",
            &[ADJACENCY],
        ),
        // Data printed by Python and JavaScript.
        (
            "a.txt",
            "[(1, 2), (2, 3), (3, 1)]\n",
            "1 2 3 | 1-2 1-3 2-3",
            &[NEARLY],
        ),
        (
            "a.py",
            "edges = [('a', 'b'), (\"b\", 'it\\'s'),]\n",
            "a b it's | a-b b-it's",
            &[NEARLY],
        ),
        (
            "a.txt",
            "{1: {2, 3}, 2: set([4]), 3: set(), 4: ()}\n",
            "1 2 3 4 | 1-2 1-3 2-4",
            &[NEARLY, KEYS],
        ),
        (
            "a.json",
            "{\"directed\": false, \"nodes\": [{\"id\": 0, \"x\": NaN}, {\"id\": 1}], \"links\": [{\"source\": 0, \"target\": 1, \"w\": -Infinity}]}",
            "0 1 | 0-1",
            &[NEARLY],
        ),
        (
            "a.js",
            "const graph = {\n  nodes: [{id: \"a\"}, {id: `b`}], // two\n  /* one */ links: [{source: \"a\", target: \"b\"}],\n};\n",
            "a b | a-b",
            &[NEARLY],
        ),
        (
            "a.json",
            "{\"source\":\"a\",\"target\":\"b\"}\n{\"source\":\"b\",\"target\":\"c\"}\n",
            "a b c | a-b b-c",
            &[NEARLY],
        ),
        // Nodes with lists of neighbours.
        (
            "a.json",
            "[{\"id\":\"a\",\"neighbors\":[\"b\",\"c\"]},{\"id\":\"b\",\"neighbors\":[\"a\"]},{\"id\":\"c\"}]",
            "a b c | a-b a-c",
            &["read as an adjacency list: each node is linked to the names in its list neighbors"],
        ),
        (
            "a.json",
            "{\"nodes\":[{\"name\":\"a\",\"imports\":[\"b\"]},{\"name\":\"b\",\"imports\":[]}]}",
            "a b | a-b",
            &["read as an adjacency list: each node is linked to the names in its list imports"],
        ),
        (
            "a.json",
            "{\"a\":{\"rack\":\"x\",\"peers\":[{\"id\":\"b\"},\"c\"]},\"b\":{\"rack\":\"y\"},\"c\":{\"peers\":[\"a\"]}}",
            "a b c | a-b a-c",
            &["read as an adjacency list: each node is linked to the names in its list peers"],
        ),
        (
            "a.json",
            "{\"nodes\":{\"a\":{\"links\":[\"b\"]},\"b\":{}}}",
            "a b | a-b",
            &["read as an adjacency list: each node is linked to the names in its list links"],
        ),
        // Links whose ends have unusual keys.
        (
            "a.json",
            "{\"nodes\":[{\"id\":1,\"lab\":\"Ada\"},{\"id\":2}],\"edges\":[{\"type\":\"x\",\"n1\":1,\"n2\":2}]}",
            "Ada 2 | Ada-2",
            &[],
        ),
        (
            "a.json",
            "[{\"local\":\"a\",\"remote\":\"b\"},{\"local\":\"c\",\"remote\":\"b\"}]",
            "a b c | a-b b-c",
            &[],
        ),
        (
            "a.json",
            "{\"links\":[{\"endpoints\":[\"a\",\"b\"]}]}",
            "a b | a-b",
            &[],
        ),
        // One of several relations in Pajek.
        (
            "a.net",
            "*Vertices 3\n*Arcs :7 \"knows\"\n7: 1 2\n*Edgeslist\n 8 : 1 2 3\n",
            "1 2 3 | 1-2 1-3",
            &[
                "the numbers of relations left out",
                DIRECTED,
                "1 repeated edge left out",
            ],
        ),
        // Merged cells.
        (
            "a.csv",
            "source,target\na,b\n,c\n,d\nd,a\n",
            "a b c d | a-b a-d",
            &[
                HEADING,
                "lines 3, 4 name only one node each; if the blank means the name above, fill it in",
            ],
        ),
        (
            "a.csv",
            "a,b\n,c\nd,a\n",
            "a b c d | a-b a-d",
            &[
                "line 2 names only c, who is linked to nobody; if the blank means the name above, fill it in",
            ],
        ),
        (
            "a.json",
            "{\"nodes\":[\"A\",\"B\",\"C\"],\"matrix\":[[0,1,0],[1,0,1],[0,1,0]]}",
            "A B C | A-B B-C",
            &[MATRIX],
        ),
        // Lists in the second column.
        (
            "a.csv",
            "Node,Friends\na,\"b, c\"\nb,a\nc,a\n",
            "a b c | a-b a-c",
            &[HEADING, ADJACENCY],
        ),
        (
            "a.csv",
            "name;Knows\na;b|c\nb;a\n",
            "a b c | a-b a-c",
            &[HEADING, ADJACENCY],
        ),
        (
            "a.csv",
            "Wer,Wen\na,b c\nb,a\nc,a\n",
            "a b c | a-b a-c",
            &[HEADING, ADJACENCY],
        ),
        (
            "a.csv",
            "\"Smith, John\",\"Lee, Ann\"\n\"Lee, Ann\",Bob\n",
            "Smith, John Lee, Ann Bob | Smith, John-Lee, Ann Lee, Ann-Bob",
            &[],
        ),
        // Line numbers, alignment, trailing comments and look-alike characters.
        (
            "a.txt",
            "3 2\n1 2\n2 3\n",
            "1 2 3 | 1-2 2-3",
            &["line 1 read as the number of nodes or links"],
        ),
        (
            "a.txt",
            "3\n0 1\n1 2\n",
            "0 1 2 | 0-1 1-2",
            &["line 1 read as the number of nodes or links"],
        ),
        ("a.txt", "1 2\n2 3\n3 4\n", "1 2 3 4 | 1-2 2-3 3-4", &[]),
        (
            "a.txt",
            "ada\t\ttod\ntod\t\tflo\n",
            "ada tod flo | ada-tod tod-flo",
            &[],
        ),
        (
            "a.txt",
            "// who knows whom\na b\nb c # since 1990\nc d\n",
            "a b c d | a-b b-c c-d",
            &[],
        ),
        (
            "a.csv",
            "source,target\nMary\u{a0}Ann,Jose\u{301}\nJosé,Mary Ann\n",
            "Mary Ann José | Mary Ann-José",
            &[HEADING, "1 repeated edge left out"],
        ),
        // A triangle is undirected.
        (
            "a.csv",
            ",A,B,C\nA,0\nB,1,0\nC,0,1,0\n",
            "A B C | A-B B-C",
            &[MATRIX],
        ),
        (
            "a.net",
            "*Vertices 3\n*Matrix\n0 1 0\n1 0 1\n0 1 0\n",
            "1 2 3 | 1-2 2-3",
            &[],
        ),
        // Headings in other languages, and an ambiguous one.
        (
            "a.csv",
            "Départ;Arrivée\nAnne;Luc\nLuc;Zoé\n",
            "Anne Luc Zoé | Anne-Luc Luc-Zoé",
            &[HEADING],
        ),
        (
            "a.csv",
            "Freund A;Freund B\nAnna;Ben\nBen;Chris\n",
            "Anna Ben Chris | Anna-Ben Ben-Chris",
            &[HEADING],
        ),
        (
            "a.csv",
            "u,v,w\n1,2,0.5\n2,3,0.25\n",
            "1 2 3 | 1-2 2-3",
            &[HEADING, "the column w left out"],
        ),
        ("a.csv", "u,v\nv,w\nw,x\n", "u v w x | u-v v-w w-x", &[]),
        (
            "a.csv",
            "foo,bar\na,b\nb,c\n",
            "foo bar a b c | foo-bar a-b b-c",
            &["the two names in line 1 appear in no other line; if it is a heading, delete it"],
        ),
        // Cytoscape's table of edges, and the labels of yEd's GML.
        (
            "a.gml",
            "Creator \"yFiles\"\ngraph [ node [ id 0 LabelGraphics [ text \"Ada\" ] ] node [ id 1 ] edge [ source 0 target 1 ] ]",
            "Ada 1 | Ada-1",
            &[DATA],
        ),
    ] {
        assert_reads(name, text.as_bytes(), graph, notes);
    }
    assert_reads(
        "a.csv",
        b"\"SUID\",\"interaction\",\"name\"\n\"52\",\"pp\",\"Y C (pp) Z\"\n\"53\",\"pp\",\"X (pp) Z\"\n",
        "Y C Z X | Y C-Z Z-X",
        &[HEADING, "the kinds of links left out"],
    );
}

#[test]
fn parts_of_a_table_that_are_not_links_are_left_out() {
    const TITLE: &str = "line 1, a title, left out";
    const WEIGHT: &str = "the column Weight left out";
    let second = "line 2 read as a heading";
    for (name, text, graph, notes) in [
        // Titles, headings of several columns, sums and repeated headings.
        (
            "a.csv",
            "Class 7b,,\nSource,Target,Weight\na,b,1\nb,c,2\n",
            "a b c | a-b b-c",
            &[TITLE, second, WEIGHT][..],
        ),
        (
            "a.csv",
            "Who,,How much,\nSource,Target,Weight,Since\na,b,1,2\nb,c,2,3\n",
            "a b c | a-b b-c",
            &[TITLE, second, "the columns Weight and Since left out"],
        ),
        (
            "a.csv",
            "Class 7b\n,A,B,C\nA,0,1,0\nB,1,0,1\nC,0,1,0\n",
            "A B C | A-B B-C",
            &[TITLE, MATRIX],
        ),
        (
            "a.csv",
            "Source,Target,Weight\na,b,1\nb,c,2.5\nTotal,,3.5\n",
            "a b c | a-b b-c",
            &["line 4, a sum, left out", HEADING, WEIGHT],
        ),
        (
            "a.csv",
            ";A;B;C;Summe\nA;0;1;0;1\nB;1;0;1;2\nC;0;1;0;1\nSumme;1;2;1;4\n",
            "A B C | A-B B-C",
            &[
                "line 5, a sum, left out",
                "the last column, of sums, left out",
                MATRIX,
            ],
        ),
        // A company whose name looks like a sum.
        (
            "a.csv",
            ",A,B,Total\nA,0,1,0\nB,1,0,1\nTotal,0,1,0\n",
            "A B Total | A-B B-Total",
            &[MATRIX],
        ),
        (
            "a.csv",
            "Source,Target\na,b\nSource,Target\nb,c\n",
            "a b c | a-b b-c",
            &[HEADING, "the repeated heading left out of 1 line"],
        ),
        // Responses to an online form, with dates.
        (
            "a.csv",
            "Timestamp,Your name,Who do you talk to?\n2024/01/02 10:00:00,Ann,\"Bob, Cid\"\n2024/01/02 10:01:00,Bob,Ann\n2024/01/02 10:02:00,Cid,Bob\n",
            "Ann Bob Cid | Ann-Bob Ann-Cid Bob-Cid",
            &["the column Timestamp left out", HEADING, ADJACENCY],
        ),
        (
            "a.csv",
            "Zeitstempel;Name;Freund 1;Freund 2\n1.2.2024 10:00;Ann;Bob;Cid\n1.2.2024 10:01;Bob;Ann;\n",
            "Ann Bob Cid | Ann-Bob Ann-Cid",
            &["the column Zeitstempel left out", HEADING, ADJACENCY],
        ),
        // IP addresses are not dates.
        (
            "a.csv",
            "10.0.0.1,10.0.0.2,3\n10.0.0.2,10.0.0.3,4\n",
            "10.0.0.1 10.0.0.2 10.0.0.3 | 10.0.0.1-10.0.0.2 10.0.0.2-10.0.0.3",
            &["extra columns in 2 lines, such as a weight, left out"],
        ),
        // Lines that are each in a single cell of a spreadsheet, and a heading above names only.
        (
            "a.csv",
            "\"source,target\"\n\"a,b\"\n\"b,c\"\n",
            "a b c | a-b b-c",
            &[HEADING],
        ),
        ("a.csv", "name\nada\ntod\n", "ada tod | ", &[HEADING]),
        (
            "a.csv",
            ",A,B,C\nA,n/a,1,0\nB,1,n/a,0\nC,0,0,n/a\n",
            "A B C | A-B",
            &[MATRIX],
        ),
        // Several names in one field, numbers with gaps, and names that begin with #.
        (
            "a.csv",
            "from,to\na@x,\"b@x, c@x\"\nb@x,a@x\n",
            "a@x b@x c@x | a@x-b@x a@x-c@x",
            &[
                HEADING,
                "several names in one field read as several links",
                "1 repeated edge left out",
            ],
        ),
        (
            "a.csv",
            "source,target\n1,2.0\n2,3.0\n3,\n",
            "1 2 3 | 1-2 2-3",
            &[HEADING],
        ),
        (
            "a.csv",
            "source,target\n#rust,#wasm\n#wasm,yew\n",
            "#rust #wasm yew | #rust-#wasm #wasm-yew",
            &[
                "2 lines with a # before the first name read like the others",
                HEADING,
            ],
        ),
        // Commas of other scripts, dashes, aligned columns and headings in other languages.
        (
            "a.csv",
            "小明，小红\n小红，小刚\n",
            "小明 小红 小刚 | 小明-小红 小红-小刚",
            &[],
        ),
        (
            "a.txt",
            "أحمد، سارة\nسارة، علي\n",
            "أحمد سارة علي | أحمد-سارة سارة-علي",
            &[],
        ),
        (
            "a.txt",
            "Mary Ann - Bob\nBob – Cid\n",
            "Mary Ann Bob Cid | Mary Ann-Bob Bob-Cid",
            &[],
        ),
        (
            "a.txt",
            "Mary Ann   Bob\nBob        Cid Vic\n",
            "Mary Ann Bob Cid Vic | Mary Ann-Bob Bob-Cid Vic",
            &[],
        ),
        (
            "a.txt",
            "Mary Ann | Bob\nBob | Cid\n",
            "Mary Ann Bob Cid | Mary Ann-Bob Bob-Cid",
            &[],
        ),
        (
            "a.csv",
            "स्रोत,लक्ष्य\nअर्जुन,सीता\nसीता,राम\n",
            "अर्जुन सीता राम | अर्जुन-सीता सीता-राम",
            &[HEADING],
        ),
        (
            "a.csv",
            "van;naar\nJan;Piet\nPiet;Klaas\n",
            "Jan Piet Klaas | Jan-Piet Piet-Klaas",
            &[HEADING],
        ),
        // With spaces as separators, a weight without a heading does not turn the first column into row names.
        (
            "a.txt",
            "source target\n1 2 0.5\n2 3 0.1\n",
            "1 2 3 | 1-2 2-3",
            &[HEADING],
        ),
        // NetworkX with one line per link, igraph's DOT, Infomap, Pajek's partitions, trees and Neo4j.
        (
            "a.adjlist",
            "#x\nAda Lovelace 1\nTom {'weight': 0.5}\nTom 1\nZoë {}\nZoë 0\n",
            "Ada Lovelace Tom Zoë | Ada Lovelace-Tom Tom-Zoë",
            &["read as an adjacency list with a line for every link"],
        ),
        (
            "a.dot",
            "graph { 0 [name=\"Ada L\"]; 1 [name=Tom, label=T]; 0 -- 1; }",
            "Ada L T | Ada L-T",
            &[],
        ),
        (
            "a.net",
            "*Vertices 2\n1 a\n2 b\n*Links\n1 2\n*Partition p\n*Vertices 2\n1\n2\n",
            "a b | a-b",
            &["everything except vertices and edges left out"],
        ),
        (
            "a.json",
            "{\"name\":\"a\",\"children\":[{\"name\":\"b\",\"children\":[{\"name\":\"a\"}]},{\"name\":\"c\"}]}",
            "a b a c | a-b a-c b-a",
            &["read as a tree: each node is linked to its children"],
        ),
        (
            "a.json",
            "{\"nodes\":[{\"id\":\"n0\",\"caption\":\"Ada\"},{\"id\":\"n1\"}],\"relationships\":[{\"fromId\":\"n0\",\"toId\":\"n1\"}]}",
            "Ada n1 | Ada-n1",
            &[],
        ),
        (
            "a.json",
            "{\"graphs\":[{\"nodes\":[\"a\",\"b\"],\"edges\":[{\"src\":\"a\",\"dst\":\"b\"}]}]}",
            "a b | a-b",
            &[],
        ),
    ] {
        assert_reads(name, text.as_bytes(), graph, notes);
    }
}

#[test]
fn ambiguous_and_unsupported_files_are_refused_with_the_reason() {
    let unread = |what: &str| {
        format!(
            "this is a graph in {what}, which is not supported; save it as GraphML, or as CSV with the columns source and target"
        )
    };
    let nodes = |columns: &str| {
        format!(
            "line 1: no columns found for the two ends of a link ({columns}): this looks like a table of nodes; open the table of links, or name two of them source and target"
        )
    };
    for (name, text, why) in [
        ("a.csv", "Id,Label,timeset\n1,Ada,\n2,Tod,\n", nodes("Id, Label, timeset")),
        ("a.csv", "name,count\nada,3\ntod,5\n", nodes("name, count")),
        ("a.csv", "vertex ID,name,age\n0,Ada,36\n1,Tod,40\n", nodes("vertex ID, name, age")),
        ("a.csv", "id,x,y\n1,0.1,0.2\n2,0.3,0.1\n", nodes("id, x, y")),
        ("a.csv", "name,age\nada,36\ntod,40\n", "line 1: there are names in the first column and numbers in the second: this looks like a table of nodes; open the table of links, or write source,target above it".to_owned()),
        ("a.csv", "Target,Weight,Since\nada,0.5,2024-01-02\ntod,1,2024-02-13\n", nodes("Target, Weight, Since")),
        ("a.edgelist", "Ada L Tom {'weight': 1}\nTom Zoe {'weight': 2}\n", "line 1: there are 4 words here and 3 in other lines: if names contain spaces, separate them with commas or tabs".to_owned()),
        ("a.edgelist", "Ada L Tom 1\nTom Zoe 2\n", "line 1: there are 4 words here and 3 in other lines: if names contain spaces, separate them with commas or tabs".to_owned()),
        ("a.csv", "source target weight\n0 Ada L Tom 1\n1 Tom Zoe 2\n", "line 2: there are 5 words here and 3 in the heading: if names contain spaces, separate them with commas or tabs".to_owned()),
        ("a.txt", "1 2 3\n2 4\n", "line 2: some lines have two numbers and some have three: an adjacency list, or a list of links with weights? Call the file .adjlist if it is the first, or give every line a weight or none".to_owned()),
        ("a.csv", "a pp b\nb pp c\n", "line 1: there are three names in each line: an adjacency list, or two names and a kind of link? If it is Cytoscape's SIF, call the file .sif; if it is the first, call the file .adjlist".to_owned()),
        ("a.csv", "a,b,friend\nb,c,friend\n", "line 1: there are three names in each line: an adjacency list, or two names and a kind of link? If it is the second, put a heading above it, like source,target,type; if it is the first, call the file .adjlist".to_owned()),
        ("a.csv", ",x,y,z\nA,0,1,1\nB,1,0,1\nC,1,0,0\n", "line 1: this adjacency matrix has different names across and down; it must have the same names across and down".to_owned()),
        ("a.csv", ",A,B,C\nA,0,1,0\nB,#DIV/0!,0,1\nC,0,1,0\n", "line 3, column 3: #DIV/0! is not a value of an adjacency matrix; write 0 or 1".to_owned()),
        ("a.csv", "a,friend,b\nb,foe,c\nc,friend,d\n", "line 1: there are three names in each line: an adjacency list, or two names and a kind of link? If it is the second, put a heading above it, like source,type,target; if it is the first, call the file .adjlist".to_owned()),
        ("a.nt", "<http://a> <http://knows> <http://b> .\n", unread("RDF")),
        ("a.csv", "0,1,1,1,0\n1,0,1,0,0\n1,1,0,0,0\n", "line 1: this is a matrix of 3 lines of 5 numbers; an adjacency matrix has as many lines as columns".to_owned()),
        ("a.csv", "1,2\n2,3\n3 4\n", "line 3: there are spaces here, and commas between the names elsewhere; use the same separator in all lines".to_owned()),
        ("a.csv", "a b\nb c\nc,d\nd e\ne f\n", "line 3: there are commas here, and spaces between the names elsewhere; use the same separator in all lines".to_owned()),
        ("a.csv", "a,b\nb;c\nc,d\n", "line 2: there are semicolons here, and commas between the names elsewhere; use the same separator in all lines".to_owned()),
        ("a.csv", "\"Weird Al\" Yankovic,tod\n", "line 1, column 12: a quote ends in the middle of a field; double a quote within quotes, and put commas between the names".to_owned()),
        ("a.csv", "source,target\nada,\"tod\ntod,flo\n", "line 2, column 5: a closing quote is missing".to_owned()),
        ("a.csv", "source,target,note\na,b,\"two\nlines\"\nb,\"x\"y\n",
            "line 4, column 6: a quote ends in the middle of a field; double a quote within quotes, and put commas between the names".to_owned()),
        ("a.csv", "#foo,#bar\n#bar,#baz\n", "every line is a comment: lines that begin with # or % are ignored".to_owned()),
        ("a.csv", "source,target\n", "this graph has no nodes; add some, or open an empty room".to_owned()),
        ("a.mtx", "3 4 1\n2 1 0.5\n", "line 1: this matrix has 3 rows and 4 columns; a graph has as many rows as columns".to_owned()),
        ("a.sif", "a b\n", "line 1: there are two words here; in SIF a line is a node, or a node, a kind of link and the nodes it leads to".to_owned()),
        ("a.gml", "graph [\n node [ id 1 ]\n edge [ source 1 target 2 ]\n]", "line 3, column 2: this edge has the target 2, but there is no such node".to_owned()),
        ("a.gml", "graph [\n node [ id 1 ", "line 2, column 14: the file ends where a ] should close the list node".to_owned()),
        ("a.net", "*Vertices 2\n*Edges\n1 3\n", "line 3: there should be the number of a vertex here, from 1 to 2".to_owned()),
        ("a.json", "{\"nodes\":[{\"id\":\"A\"}],\"links\":[{\"source\":\"A\",\"target\":\"C\"}]}", "link 1 of the list has the end C, but there is no such node".to_owned()),
        ("a.json", "{\"collection\":[{\"nodes\":[]},{\"nodes\":[]}]}", "there are 2 graphs in it; take one into a file of its own".to_owned()),
        ("a.json", "{\"nodes\":[\n", "line 2: this is not JSON: EOF while parsing a list".to_owned()),
        ("a.graphml", "<?xml version=\"1.0\"?>\n<!DOCTYPE g [\n<!ENTITY a \"x\">\n]>\n<graphml/>", "line 2: the document type declares entities, which are not supported; delete it from line 2 to its ]>".to_owned()),
        ("a.xgmml", "<?xml version=\"1.0\"?>\n<graph label=\"x\"/>", "line 2, column 1: this is neither GraphML nor GEXF but XGMML: it begins with graph; save the graph as GraphML".to_owned()),
        ("a.txt", "nodedef>name VARCHAR\na\n", unread("GDF, of GUESS")),
        ("a.txt", "dl n=3 format=edgelist1\n", unread("DL, of UCINET")),
        ("a.txt", "c x\np edge 3 2\ne 1 2\n", unread("DIMACS's format")),
        ("a.tgf", "1 a\n#\n", unread("the Trivial Graph Format")),
        ("a.txt", "1 Ada\n2 Tod\n#\n1 2 knows\n", unread("the Trivial Graph Format")),
        ("a.txt", "graph LR;\n  A[Ada] --- B[Tod];\n  B --> C{x};\n", unread("Mermaid")),
        ("a.md", "```mermaid\nflowchart TD\n  A-->B\n```\n", unread("Mermaid")),
        ("a.txt", "@startuml\nA --> B\n@enduml\n", unread("PlantUML")),
        ("a.txt", "nodes:\n  - a\nedges:\n  - [a, b]\n", unread("YAML")),
        ("a.txt", "Ada knows Tod\nTod knows Eve\nEve knows Flo\n", "line 1: there are three names in each line: an adjacency list, or two names and a kind of link? If it is Cytoscape's SIF, call the file .sif; if it is the first, call the file .adjlist".to_owned()),
        // Scenarios and prose are not graphs.
        ("a.txt", "# A room\n\nnew ada\nnew tod\npartition ada | tod\n", "no graph".to_owned()),
        ("a.txt", "cut ada -> tod\ncut tod -> ada\n", "no graph".to_owned()),
        ("a.txt", "kil ada\nkil tod\n", "no graph".to_owned()),
        ("a.txt", "Dear all\nthis is a letter.\nYours, me\n", "no graph".to_owned()),
        ("a.json", "{\"watercooler\": 1, \"seed\": 1, \"commands\": [], \"end\": \"0s\"}", "no graph".to_owned()),
    ] {
        assert_refused(name, text, &why);
    }
}

#[test]
fn input_that_would_take_too_long_is_refused() {
    let attributes: String = (0..200_000).map(|i| format!(" a{i}=\"\"")).collect();
    assert_refused(
        "a.graphml",
        &format!("<graphml>\n<graph{attributes}/></graphml>"),
        "line 2, column 1: an element has 200000 attributes; the limit is 200, so save a simpler file",
    );
    let namespaces: String = (0..2_000)
        .map(|i| format!("<a xmlns:b{i:04}='c'/>"))
        .collect();
    assert_refused(
        "a.graphml",
        &format!("<graphml>\n{namespaces}</graphml>"),
        "line 2, column 1001: there are too many namespace prefixes; the limit is 50, so save a simpler file",
    );
    assert_refused(
        "a.graphml",
        &"<a>".repeat(300),
        "line 1, column 193: elements are nested too deeply; the limit is 64, so save a simpler file",
    );
    assert_refused(
        "a.graphml",
        &format!("<graphml>{}", "<a/>".repeat(200_000)),
        "line 1, column 800006: there are too many elements; the limit is 200000, so save a simpler file",
    );
    assert_refused(
        "a.dot",
        &format!("graph {{{}", ";".repeat(600_000)),
        "line 1, column 600006: there are more than 600000 words and symbols, the limit; open a part of the graph",
    );
    assert_refused(
        "a.json",
        &format!("[{}1]", "1,".repeat(500_001)),
        "there are more than 500000 commas, the limit; open a part of the graph",
    );
    assert_refused(
        "a.net",
        "*Vertices 1\n1 a\n1 b\n",
        "line 3: there are more than the 1 vertices announced above",
    );
    assert_refused(
        "a.csv",
        &"a,b\n".repeat(100_002),
        "line 100002: there are more than 100000 lines, the limit; open a part of the graph",
    );
    assert_refused(
        "a.csv",
        &"a,".repeat(3_000),
        "line 1: there are more than 2002 names in this line, the limit; open a part of the graph",
    );
}

// -- random graphs, written and read in every format --

/// A random graph.
#[derive(Clone, Debug)]
struct RandomGraph {
    names: Vec<String>,
    links: BTreeSet<(usize, usize)>,
}

/// Generates graphs of three to nine nodes with names that match a pattern.
fn random_graph(letters: &'static str) -> impl Strategy<Value = RandomGraph> {
    let names = prop::collection::btree_set(letters, 3..10);
    let links = prop::collection::vec((any::<Index>(), any::<Index>()), 1..15);
    (names, links)
        .prop_filter_map("no links", |(names, links)| {
            let names: Vec<String> = names.into_iter().collect();
            let at = |index: Index| index.index(names.len());
            let links = links.into_iter().map(|(a, b)| (at(a), at(b)));
            let links: BTreeSet<_> = links
                .filter(|(a, b)| a != b)
                .map(|(a, b)| (a.min(b), a.max(b)))
                .collect();
            (!links.is_empty()).then_some(RandomGraph { names, links })
        })
        .prop_filter(
            "a list of single names, or a node whose name would be read as a title",
            |graph| {
                let words = |name: &str| name.split_whitespace().count();
                let (joined, alone): (Vec<_>, Vec<_>) =
                    graph.pairs().into_iter().partition(|(_, b)| b.is_some());
                let longest = joined
                    .iter()
                    .flat_map(|(a, b)| [words(a), b.map_or(0, words)])
                    .max();
                alone.len() <= joined.len()
                    && alone.iter().all(|(name, _)| Some(words(name)) <= longest)
            },
        )
}

/// Names with spaces and other characters that need quotes.
const WILD: &str = "Q[a-zé,;\t'\"#&<|%{}-]{0,6}( [a-z#(]{1,3}){0,2}z";
/// Names with spaces.
const PLAIN: &str = "Q[a-zé.'-]{0,6}( [a-z]{1,3}){0,2}z";
/// Names without spaces.
const WORDS: &str = "Q[a-zé.'_]{0,6}z";

impl RandomGraph {
    fn is(&self, name: &str, text: &str) -> Result<(), TestCaseError> {
        let read = read(name, text.as_bytes());
        let read = read.map_err(|why| TestCaseError::fail(format!("{why}\n{text}")))?;
        let nodes: BTreeSet<&String> = read.labels.iter().collect();
        prop_assert_eq!(
            nodes,
            self.names.iter().collect::<BTreeSet<_>>(),
            "{}",
            text
        );
        let pair = |a: &String, b: &String| (a.min(b).clone(), a.max(b).clone());
        let links: BTreeSet<_> = read
            .links
            .iter()
            .map(|&(a, b)| pair(&read.labels[a], &read.labels[b]))
            .collect();
        let own: BTreeSet<_> = self
            .links
            .iter()
            .map(|&(a, b)| pair(&self.names[a], &self.names[b]))
            .collect();
        prop_assert_eq!(links, own, "{}", text);
        Ok(())
    }

    /// Returns all links, and the nodes without links.
    fn pairs(&self) -> Vec<(&str, Option<&str>)> {
        let joined: BTreeSet<usize> = self.links.iter().flat_map(|&(a, b)| [a, b]).collect();
        let name = |at: usize| self.names[at].as_str();
        let links = self.links.iter().map(|&(a, b)| (name(a), Some(name(b))));
        let alone = (0..self.names.len()).filter(|at| !joined.contains(at));
        links.chain(alone.map(|at| (name(at), None))).collect()
    }
}

fn quoted(field: &str, is_always: bool) -> String {
    if is_always || field.contains(['"', ',', ';', '\t', '|', '#', '%', '{', '\n']) {
        format!("\"{}\"", field.replace('"', "\"\""))
    } else {
        field.to_owned()
    }
}

/// Adds line endings, a byte order mark and a comment.
fn dressed(text: &str, end: &str, has_mark: bool, has_comment: bool) -> String {
    let comment = if has_comment {
        "# drawn, by hand; yesterday\n"
    } else {
        ""
    };
    let mark = if has_mark { "\u{feff}" } else { "" };
    format!("{mark}{comment}{text}").replace('\n', end)
}

#[test]
fn text_around_a_list_is_left_out_and_noted() {
    let title = "line 1, a title, left out";
    for (name, text, graph, notes) in [
        (
            "a.csv",
            "Friends of the library\nada, tod, flo\ntod, ada\nflo, ada\n",
            "ada tod flo | ada-tod ada-flo",
            &[title, ADJACENCY][..],
        ),
        (
            "a.txt",
            "Friends of the library\nada, tod, flo\ntod, ada\nflo, ada\n",
            "ada tod flo | ada-tod ada-flo",
            &[title, ADJACENCY],
        ),
        (
            "a.txt",
            "Friends of the library\nada tod flo\ntod ada\nflo ada\n",
            "ada tod flo | ada-tod ada-flo",
            &[title, ADJACENCY],
        ),
        (
            "a.txt",
            "Friends of the library\n1: 2 3\n2: 1\n3: 1\n",
            "1 2 3 | 1-2 1-3",
            &[title, ADJACENCY],
        ),
        (
            "a.txt",
            "Library friends\n===============\nada: tod, flo\ntod: ada\n",
            "ada tod flo | ada-tod ada-flo",
            &["lines 1, 2, titles, left out", ADJACENCY],
        ),
        (
            "a.csv",
            "Class 7b\nSurvey of May\nada,tod\nflo,ada\n",
            "ada tod flo | ada-tod ada-flo",
            &["lines 1, 2, titles, left out"],
        ),
        (
            "a.csv",
            "\"Friends, of the library\"\nada,tod\ntod,flo\n",
            "ada tod flo | ada-tod tod-flo",
            &[title],
        ),
        (
            "a.csv",
            "Friends of the library,,\nada,tod,\ntod,flo,\n",
            "ada tod flo | ada-tod tod-flo",
            &[title],
        ),
        (
            "a.txt",
            "Network of friends:\nada - tod\ntod - flo\n",
            "ada tod flo | ada-tod tod-flo",
            &[title],
        ),
        (
            "a.csv",
            "ada,tod\ntod,flo\n\nSource: our own survey 2024\n",
            "ada tod flo | ada-tod tod-flo",
            &["line 4, a remark, left out"],
        ),
        (
            "a.csv",
            "Friendship of class 7b\n,ada,tod\nada,0,1\ntod,1,0\nCollected by Ms Reed\n",
            "ada tod | ada-tod",
            &[title, "line 5, a remark, left out", MATRIX],
        ),
        // A node without links has a name like all others.
        (
            "a.csv",
            "Ada King\nTod Ames,Flo Bell\nFlo Bell,Kim Lee\n",
            "Ada King Tod Ames Flo Bell Kim Lee | Tod Ames-Flo Bell Flo Bell-Kim Lee",
            &[
                "line 1 has a single name, read as a node without links; if it is a title, delete it",
            ],
        ),
        (
            "a.csv",
            "ada,tod\ntod,flo\nMary Ann\n",
            "ada tod flo Mary Ann | ada-tod tod-flo",
            &[],
        ),
    ] {
        assert_reads(name, text.as_bytes(), graph, notes);
    }
}

const ENDS: [&str; 3] = ["\n", "\r\n", "\r"];
const HEADINGS: [(&str, &str); 8] = [
    ("source", "target"),
    ("Source", "Target"),
    ("SOURCE", "DESTINATION"),
    ("From", "To"),
    ("from_id", "to_id"),
    ("node1", "node2"),
    ("fromNodeId", "toNodeId"),
    ("Sender", "Receiver"),
];

fn escaped(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('<', "&lt;");
    text.replace('"', "&quot;").replace('\t', "&#9;")
}

proptest! {
    #![proptest_config(crate::config(300))]

    #[test]
    fn a_table_is_read_back(
        graph in random_graph(WILD), separator in prop::sample::select(vec![',', ';', '\t']), heading in prop::sample::select(&HEADINGS[..]),
        (has_id, has_weight, has_kind, is_always, is_named) in any::<(bool, bool, bool, bool, bool)>(),
        end in prop::sample::select(&ENDS[..]), (has_mark, has_comment, has_filling) in any::<(bool, bool, bool)>(),
    ) {
        let mut rows = vec![vec![heading.0.to_owned(), heading.1.to_owned()]];
        rows.extend(graph.pairs().iter().map(|(a, b)| vec![(*a).to_owned(), b.unwrap_or_default().to_owned()]));
        let mut text = if is_named { format!("sep={separator}\n") } else { String::new() };
        for (number, row) in rows.iter().enumerate() {
            let mut row = row.clone();
            if has_id { row.insert(0, if number == 0 { "Id".to_owned() } else { number.to_string() }); }
            if has_kind { row.insert(1, if number == 0 { "Type" } else { "Undirected" }.to_owned()); }
            if has_weight { row.push(if number == 0 { "Weight".to_owned() } else { format!("{number}.5") }); }
            let row: Vec<String> = row.iter().map(|field| quoted(field, is_always)).collect();
            text += &row.join(&separator.to_string());
            if has_filling { text.extend([separator, separator]); }
            text.push('\n');
        }
        // The line with the separator has to come first, so there is no comment before it.
        let text = dressed(&text, end, has_mark, has_comment && !is_named);
        graph.is("a.csv", &text)?;
    }

    #[test]
    fn a_list_without_a_heading_is_read_back(
        graph in random_graph(WILD), separator in prop::sample::select(vec![',', ';', '\t']), weight in prop::option::of("[0-9]{1,2}(\\.[0-9])?"),
        is_always in any::<bool>(), end in prop::sample::select(&ENDS[..]), (has_mark, has_comment) in any::<(bool, bool)>(),
    ) {
        let mut text = String::new();
        for (a, b) in graph.pairs() {
            text += &quoted(a, is_always);
            if let Some(b) = b {
                text.push(separator);
                text += &quoted(b, is_always);
                if let Some(weight) = &weight { text += &format!("{separator}{weight}"); }
            }
            text.push('\n');
        }
        graph.is("a.edges", &dressed(&text, end, has_mark, has_comment))?;
    }

    #[test]
    fn words_separated_by_spaces_are_read_back(
        graph in random_graph(WORDS), blank in prop::sample::select(vec![" ", "  ", "\t", " \t"]), data in prop::sample::select(vec!["", " 3", " 0.5", " {}", " {'weight': 3, 'x': 1}"]),
        end in prop::sample::select(&ENDS[..]), (has_mark, has_comment) in any::<(bool, bool)>(),
    ) {
        let mut text = String::new();
        for (a, b) in graph.pairs() {
            text += &b.map_or_else(|| format!("{a}\n"), |b| format!("{a}{blank}{b}{data}\n"));
        }
        // A tab takes precedence over spaces as the separator of a single line.
        prop_assume!(blank != "\t" && blank != " \t" || data.is_empty());
        graph.is("a.edgelist", &dressed(&text, end, has_mark, has_comment))?;
    }

    #[test]
    fn an_adjacency_list_is_read_back(
        graph in random_graph(WORDS), separator in prop::sample::select(vec![" ", ",", ";", "\t"]), is_listed_twice in any::<bool>(), end in prop::sample::select(&ENDS[..]),
    ) {
        let mut text = String::new();
        for (at, name) in graph.names.iter().enumerate() {
            text += name;
            for &(a, b) in &graph.links {
                if a == at { text += &format!("{separator}{}", graph.names[b]); }
                if b == at && is_listed_twice { text += &format!("{separator}{}", graph.names[a]); }
            }
            text.push('\n');
        }
        graph.is("a.adjlist", &dressed(&text, end, false, true))?;
    }

    #[test]
    fn a_matrix_is_read_back(
        graph in random_graph(PLAIN), separator in prop::sample::select(vec![',', ';', '\t']), corner in prop::sample::select(vec!["", "node", "\"\""]),
        none in prop::sample::select(vec!["0", "", "0.0"]), some in prop::sample::select(vec!["1", "3", "0.25"]), is_half in any::<bool>(), end in prop::sample::select(&ENDS[..]),
    ) {
        let mut text = corner.to_owned();
        for name in &graph.names { text += &format!("{separator}{name}"); }
        for (i, name) in graph.names.iter().enumerate() {
            text += &format!("\n{name}");
            for j in 0..graph.names.len() {
                let is_joined = graph.links.contains(&(i, j)) || !is_half && graph.links.contains(&(j, i));
                text += &format!("{separator}{}", if is_joined { some } else { none });
            }
        }
        graph.is("a.csv", &dressed(&(text + "\n"), end, false, false))?;
    }

    #[test]
    fn graph_languages_are_read_back(graph in random_graph(WILD), end in prop::sample::select(&ENDS[..]), is_by_label in any::<bool>()) {
        // A tab in a label becomes a space.
        let graph = RandomGraph { names: graph.names.iter().map(|name| name.replace('\t', "-")).collect(), ..graph };
        prop_assume!(graph.names.iter().collect::<BTreeSet<_>>().len() == graph.names.len());
        let id = |at: usize| if is_by_label { format!("n{at}") } else { escaped(&graph.names[at]) };
        let (mut dot, mut graphml, mut gexf, mut gml, mut pajek) = (
            "graph {\n".to_owned(),
            "<?xml version=\"1.0\"?>\n<graphml>\n<key id=\"d\" for=\"node\" attr.name=\"label\"/>\n<graph>\n".to_owned(),
            "<gexf><graph>\n<nodes>\n".to_owned(),
            "graph\n[\n".to_owned(),
            format!("*Vertices {}\n", graph.names.len()),
        );
        let mut nodes = Vec::new();
        for (at, name) in graph.names.iter().enumerate() {
            dot += &format!("  n{at} [label=\"{}\", color=red]\n", escaped(name).replace("&quot;", "\\\"").replace('|', "&#124;").replace('{', "&#123;").replace('}', "&#125;"));
            let data = if is_by_label { format!("<data key=\"d\">{}</data>", escaped(name)) } else { String::new() };
            graphml += &format!("<node id=\"{}\">{data}</node>\n", id(at));
            gexf += &format!("<node id=\"{}\" label=\"{}\"/>\n", id(at), escaped(name));
            gml += &format!("  node [\n id {at}\n label \"{}\" ]\n", escaped(name));
            pajek += &format!("{} \"{}\"\n", at + 1, name.replace('"', "''"));
            nodes.push(serde_json::json!({"id": format!("n{at}"), "label": name}));
        }
        gexf += "</nodes>\n<edges>\n";
        pajek += "*Edges\n";
        let mut links = Vec::new();
        for &(a, b) in &graph.links {
            dot += &format!("  n{a} -- n{b}\n");
            graphml += &format!("<edge source=\"{}\" target=\"{}\"/>\n", id(a), id(b));
            gexf += &format!("<edge source=\"{}\" target=\"{}\"/>\n", id(a), id(b));
            gml += &format!("  edge [ source {a} target {b} ]\n");
            pajek += &format!("{} {} 1\n", a + 1, b + 1);
            links.push(serde_json::json!({"source": format!("n{a}"), "target": format!("n{b}")}));
        }
        graph.is("a.txt", &(dot + "}\n").replace('\n', end))?;
        graph.is("a.txt", &(graphml + "</graph>\n</graphml>").replace('\n', end))?;
        graph.is("a.txt", &(gexf + "</edges>\n</graph></gexf>").replace('\n', end))?;
        graph.is("a.txt", &(gml + "]\n").replace('\n', end))?;
        let json = serde_json::json!({"nodes": nodes, "links": links}).to_string();
        graph.is("a.txt", &json)?;
        let simple = RandomGraph { names: graph.names.iter().map(|name| name.replace('"', "''")).collect(), ..graph };
        prop_assume!(simple.names.iter().collect::<BTreeSet<_>>().len() == simple.names.len());
        simple.is("a.txt", &pajek.replace('\n', end))?;
    }

    #[test]
    fn cytoscapes_simple_format_is_read_back(graph in random_graph(PLAIN), end in prop::sample::select(&ENDS[..])) {
        let mut text = String::new();
        for (a, b) in graph.pairs() {
            text += &b.map_or_else(|| format!("{a}\n"), |b| format!("{a}\tinteracts with\t{b}\n"));
        }
        graph.is("a.sif", &text.replace('\n', end))?;
    }

    #[test]
    fn any_text_is_read_or_refused(text in "[a-c0-2,;:|\t\"'“”`#%(){}\\[\\]<>/=→ \u{a0}é☕\n-]{0,80}", form in 0..9_usize) {
        let forms = [GraphForm::EdgeList, GraphForm::AdjacencyList, GraphForm::Coordinates, GraphForm::Sif, GraphForm::Dot, GraphForm::Xml, GraphForm::Gml, GraphForm::Pajek, GraphForm::Json];
        // The position in an error is within the text.
        if let Err(error) = import::read(forms[form], &text) {
            prop_assert!(error.line <= text.split('\n').count() + 1, "{error} {text:?}");
        }
    }
}
