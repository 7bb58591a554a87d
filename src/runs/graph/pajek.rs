//! Reads Pajek's networks: numbered vertices, then edges, arcs, lists of them or a matrix.

use super::builder::{GraphBuilder, Location, Read, refusal, refuse};

/// The part of a file that begins with a heading like `*Edges`.
#[derive(Clone, Copy, Default, PartialEq)]
enum Section {
    #[default]
    None,
    Vertices,
    Pairs,
    Lists,
    Matrix,
    Other,
}

/// Reads a graph.
pub(super) fn read(text: &str, builder: &mut GraphBuilder) -> Read {
    let mut reader = Reader::default();
    for (number, line) in (1..).zip(text.lines()) {
        let line = line.trim();
        let place = Location::Line(number);
        if line.is_empty() || line.starts_with(['%', '#']) || line.starts_with("/*") {
            continue;
        }
        match line.strip_prefix('*') {
            Some(heading) => reader.read_heading(heading, place, builder)?,
            None => reader.read_line(line, place, builder)?,
        }
    }
    builder.note_if(reader.has_relations, "the numbers of relations left out");
    builder.note_if(
        reader.has_other,
        "everything except vertices and edges left out",
    );
    Ok(())
}

/// The state between two lines of a file.
#[derive(Default)]
struct Reader {
    section: Section,
    /// The number of vertices that the heading `*Vertices` has announced.
    announced: usize,
    /// The number of vertices that have been listed so far.
    listed: usize,
    /// The number of rows of the matrix so far.
    matrix_rows: usize,
    /// Whether a link has begun with the number of its relation.
    has_relations: bool,
    /// Whether the file has an unknown section.
    has_other: bool,
    /// Whether the vertices that follow belong to another object, such as a partition or a vector.
    is_of_other: bool,
}

impl Reader {
    /// Begins a section. The `heading` is its first line, without the star.
    fn read_heading(&mut self, heading: &str, place: Location, builder: &mut GraphBuilder) -> Read {
        let mut words = heading.split_whitespace();
        let word = words.next().unwrap_or_default().to_lowercase();
        self.section = match word.as_str() {
            "vertices" if self.is_of_other => Section::Other,
            "vertices" if self.announced > 0 => {
                let why = "a second graph begins here; only one can be opened";
                return refuse(place, why);
            }
            "vertices" => {
                let count = words.next().and_then(|count| count.parse().ok());
                let why = "the number of vertices is missing; write it like *Vertices 12";
                self.announced = count.ok_or_else(|| refusal(place, why))?;
                // A file need not list them.
                builder.numbered(self.announced, place)?;
                Section::Vertices
            }
            "edges" | "arcs" | "links" => Section::Pairs,
            "edgeslist" | "arcslist" => Section::Lists,
            "matrix" => Section::Matrix,
            "network" => {
                self.is_of_other = false;
                Section::None
            }
            _ => {
                self.has_other = true;
                self.is_of_other = true;
                Section::Other
            }
        };
        builder.is_directed |= word.starts_with("arcs");
        Ok(())
    }

    /// Reads a line of the current section.
    fn read_line(&mut self, line: &str, place: Location, builder: &mut GraphBuilder) -> Read {
        // A link of a network with several relations may begin with the number of its relation.
        let relation = line.split_once(':');
        let relation = relation.filter(|(number, _)| number.trim().parse::<u32>().is_ok());
        self.has_relations |= relation.is_some() && self.section != Section::Vertices;
        let ends = relation.map_or(line, |(_, ends)| ends);

        match self.section {
            Section::Vertices => self.read_vertex(line, place, builder),
            Section::Pairs => self.read_pair(ends, place, builder),
            Section::Lists => self.read_list(ends, place, builder),
            Section::Matrix => self.read_matrix_row(ends, place, builder),
            Section::None => refuse(place, "a line like *Vertices 12 must come before this"),
            Section::Other => Ok(()),
        }
    }

    /// Reads the number and the label of a vertex: `1 "Ada"`.
    fn read_vertex(&mut self, line: &str, place: Location, builder: &mut GraphBuilder) -> Read {
        let (number, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
        let node = self.vertex_index(Some(number), place)?;
        self.listed += 1;
        let announced = self.announced;
        if self.listed > announced {
            let why = format!("there are more than the {announced} vertices announced above");
            return refuse(place, why);
        }

        let rest = rest.trim_start();
        let label = match rest.strip_prefix('"') {
            Some(quoted) => match quoted.split_once('"') {
                Some((label, _)) => label,
                None => return refuse(place, "a closing quote is missing"),
            },
            None => rest.split_whitespace().next().unwrap_or_default(),
        };
        builder.call(node, label);
        Ok(())
    }

    /// Reads the two ends of a link, which a weight may follow: `1 2 0.5`.
    fn read_pair(&self, line: &str, place: Location, builder: &mut GraphBuilder) -> Read {
        let mut words = line.split_whitespace();
        let a = self.vertex_index(words.next(), place)?;
        let b = self.vertex_index(words.next(), place)?;
        builder.has_weights |= words.next().is_some();
        builder.edge(a, b, place)
    }

    /// Reads a vertex and its neighbours: `1 2 3 4`.
    fn read_list(&self, line: &str, place: Location, builder: &mut GraphBuilder) -> Read {
        let mut words = line.split_whitespace();
        let a = self.vertex_index(words.next(), place)?;
        for word in words {
            let b = self.vertex_index(Some(word), place)?;
            builder.edge(a, b, place)?;
        }
        Ok(())
    }

    /// Reads the next row of an adjacency matrix.
    fn read_matrix_row(&mut self, line: &str, place: Location, builder: &mut GraphBuilder) -> Read {
        self.matrix_rows += 1;
        let a = self.vertex_index(Some(&self.matrix_rows.to_string()), place)?;
        for (column, word) in (1_usize..).zip(line.split_whitespace()) {
            if word.parse::<f64>() == Ok(0.0) {
                continue;
            }
            let b = self.vertex_index(Some(&column.to_string()), place)?;
            // A link usually has an entry on both sides of the diagonal.
            if !builder.has_edge(a, b) {
                builder.edge(a, b, place)?;
            }
        }
        Ok(())
    }

    /// Returns the index, from 0, of the vertex whose number, from 1, is that word.
    fn vertex_index(&self, word: Option<&str>, place: Location) -> Read<usize> {
        let announced = self.announced;
        let number = word.and_then(|word| word.parse().ok());
        let number = number.filter(|number: &usize| (1..=announced).contains(number));
        number.map(|number| number - 1).ok_or_else(|| {
            let why = "there should be the number of a vertex here";
            refusal(place, format!("{why}, from 1 to {announced}"))
        })
    }
}
