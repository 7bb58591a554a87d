// `make screens`: checks every screen in every size, and saves contact sheets. Arguments select the tests whose names contain them.

import { launch, run, saveScreenshot } from "./support/harness.mjs";
import { SERIES, testScreens } from "./support/screens.mjs";

/** @typedef {{ label: string, jpeg: Buffer }} Picture */

const SHEET_WIDTH = 2000;
const PICTURES_PER_SHEET = 24;

/**
 * @param {import("playwright-core").Page} page
 * @param {{ name: string, columns: number, pictures: Picture[] }} series
 */
async function saveSheets(page, { name, columns, pictures }) {
  pictures.sort((a, b) => a.label.localeCompare(b.label, "en", { numeric: true }));
  const cells = pictures.map(
    ({ label, jpeg }) =>
      `<div>${label}<img width="100%" src="data:image/jpeg;base64,${jpeg.toString("base64")}"></div>`,
  );
  const style = `display: grid; grid-template-columns: repeat(${columns}, 1fr); gap: 6px; background: #ccc; font: 13px sans-serif`;

  for (let number = 1; cells.length > 0; number += 1) {
    await page.setContent(`<!doctype html><body style="${style}">${cells.splice(0, PICTURES_PER_SHEET).join("")}`);
    await saveScreenshot(page, `sheet ${name} ${number}`, { fullPage: true });
  }
}

const allSeries = [];
for (const { kind, size } of SERIES) {
  const pictures = [];
  allSeries.push({ name: `${kind.name} ${size.name}`, columns: size.hasTouch ? 8 : 4, pictures });

  const keep = async (page, label) => {
    pictures.push({ label, jpeg: await page.screenshot({ type: "jpeg", caret: "initial" }) });
  };
  for (const subject of kind.subjects) testScreens(kind, subject, size, keep);
}
process.exitCode = (await run(process.argv.slice(2).join(" "))) ? 0 : 1;

const browser = await launch();
const page = await browser.newPage({ viewport: { width: SHEET_WIDTH, height: 200 } });
for (const series of allSeries) await saveSheets(page, series);
await browser.close();
console.log(`The contact sheets of ${allSeries.flatMap(({ pictures }) => pictures).length} screens are in e2e/out/.`);
