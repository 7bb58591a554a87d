// A tab of a browser that Playwright does not drive, with real pointer and key events.

import { writeFileSync } from "node:fs";
import { becomes } from "./page.mjs";

const ENTER = "\uE007";

/** A tab. Controls are found by their accessible names. */
export class Tab {
  /** Warnings and errors on the console. */
  problems = [];
  #driver;

  /** The `driver` can `evaluate` an expression to a text, `act` with an input source of WebDriver, and take a `screenshot` in base64. */
  constructor(driver) {
    this.#driver = driver;
  }

  /** Calls a function in the page. Arguments and result must be JSON values. */
  async evaluate(fn, ...values) {
    const json = await this.#driver.evaluate(
      `(async () => JSON.stringify(await (${fn})(...${JSON.stringify(values)})))()`,
    );
    return json ? JSON.parse(json) : undefined;
  }

  /** Returns the text of an element, or nothing if there is none. */
  text(selector) {
    return this.evaluate((of) => document.querySelector(of)?.innerText.replace(/\s+/g, " ").trim(), selector);
  }

  value(selector) {
    return this.evaluate((of) => document.querySelector(of)?.value, selector);
  }

  /** Clicks the button with that name, once it is there. */
  async press(name) {
    const find = () =>
      this.evaluate((wanted) => {
        const nameOf = (element) => (element.ariaLabel ?? element.innerText).replace(/\s+/g, " ").trim();
        const all = [...document.querySelectorAll("button, summary, [role=tab], [role=menuitem]")].filter(
          (one) => one.checkVisibility() && nameOf(one) === wanted,
        );
        const one = all.find((element) => element.closest(".caption, dialog")) ?? all[0];
        if (!one || one.disabled) return null;
        one.scrollIntoView({ block: "nearest" });
        const { x, y, width, height } = one.getBoundingClientRect();
        return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
      }, name);
    await becomes(async () => Boolean(await find()), true, `there is a button ${name} to press`);

    const place = await find();
    await this.#driver.act({
      type: "pointer",
      id: "mouse",
      actions: [
        { type: "pointerMove", ...place },
        { type: "pointerDown", button: 0 },
        { type: "pointerUp", button: 0 },
      ],
    });
  }

  /** Focuses an element, types a text and presses Enter. */
  enter(selector, line) {
    return this.type(selector, line + ENTER);
  }

  /** Focuses an element, and types a text. */
  async type(selector, text) {
    await this.evaluate((of) => document.querySelector(of).focus(), selector);
    const keys = [...text].flatMap((value) => [
      { type: "keyDown", value },
      { type: "keyUp", value },
    ]);
    await this.#driver.act({ type: "key", id: "keyboard", actions: keys });
  }

  /** Saves a screenshot. */
  async shot(path) {
    writeFileSync(path, Buffer.from(await this.#driver.screenshot(), "base64"));
  }
}
