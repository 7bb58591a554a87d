// Prerenders the playground: runs the built page as for a first visitor and writes its first moment into dist/index.html, where it is
// visible before the module is loaded (static/first.js). Also draws a still picture of every scenario for visitors with a link
// (static/boot.js). `make dist` runs this after Trunk; `trunk serve` works without it.

import { copyFileSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { dist, html, resize, start } from "./visit.mjs";

const scenarios = new URL("../scenarios/", import.meta.url);

/** Returns the scenarios and the real failures by their names in links, each with its title. */
function titles() {
  const files = readdirSync(scenarios, { recursive: true })
    .filter((name) => name.endsWith(".txt"))
    .sort();
  return new Map(
    files.map((name) => [
      basename(name, ".txt"),
      readFileSync(new URL(name, scenarios), "utf8").slice(2).split("\n")[0],
    ]),
  );
}

/** Draws the nodes of each scenario before its first event; returns each title, with the file of the picture if there is one. */
async function stillRooms() {
  const links = readFileSync(new URL("rooms.txt", import.meta.url), "utf8")
    .trim()
    .split("\n")
    .map((line) => line.split(" "));
  const missing = readdirSync(scenarios).find(
    (name) => name.endsWith(".txt") && !links.some(([scenario]) => name === `${scenario}.txt`),
  );
  if (missing) throw new Error(`scripts/rooms.txt has no line for scenarios/${missing}: see CONTRIBUTING.md.`);
  const rooms = titles();
  for (const [scenario, link] of links) {
    await start({ search: "?embed=1&view=picture", hash: `#${link}` });
    await resize({ "picture-room": [640, 440] });
    const [room] = /<svg [^>]*class="room"[^]*?<\/svg>/.exec(html()) ?? [""];
    // The room is empty, or so large that it is drawn on a canvas.
    if (!room.includes('class="disc"')) continue;
    // Names depend on the seed.
    const still = room
      .replace(/<(title|text)\b[^]*?<\/\1>/g, "")
      .replace(/ (id|role|tabindex|aria-[a-z]+|data-[a-z]+|width|height)="[^"]*"/g, "");
    const file = `room-${scenario}.svg`;
    writeFileSync(new URL(file, dist), still);
    rooms.set(scenario, `${rooms.get(scenario)}|./${file}`);
  }
  return Array.from(rooms, (room) => room.join("="));
}

async function write() {
  await start({});
  // As in a window of 1280 x 720; the style sheet adapts it to others.
  await resize({ "picture-room": [384, 388], "cards-room": [860, 531] });
  const playground = html();
  const rooms = (await stillRooms()).join("&").replace(/&/g, "&amp;").replace(/"/g, "&quot;");
  const page = new URL("index.html", dist);
  const written = readFileSync(page, "utf8").replace(' data-js="', ` data-rooms="${rooms}" data-js="`);
  const body = "</head>\n  <body>\n";
  if (!written.includes(body)) throw new Error("dist/index.html has no body to put the first picture into.");
  // Preloaded, because the script itself comes after the markup that it shows.
  const script = "./first.js";
  const first =
    `<link rel="preload" href="${script}" as="script">${body}` +
    `    <div id="first">${playground}</div>\n    <script src="${script}"></script>\n`;
  writeFileSync(
    page,
    written.replace(body, () => first),
  );
  copyFileSync(new URL("../static/first.js", import.meta.url), new URL("first.js", dist));
}

write();
