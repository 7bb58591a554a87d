// A step of .github/workflows/publish.yml: decides whether to publish, and at which address.
// Writes the step's output `url`, or says why there is none. With IS_AFTER_TESTS=true that is no failure: the site is just not published.

import { appendFileSync } from "node:fs";

const { GITHUB_API_URL, GITHUB_REPOSITORY, GITHUB_REF, GITHUB_SHA, GITHUB_OUTPUT, GITHUB_TOKEN } = process.env;
const isAfterTests = process.env.IS_AFTER_TESTS === "true";
const isRepeated = process.env.GITHUB_RUN_ATTEMPT !== "1";

/**
 * Prints a message that GitHub shows on the summary of the run, and ends the step.
 * @param {"error" | "notice"} level
 * @param {string} message
 * @returns {never}
 */
function stop(level, message) {
  console.log(`::${level}::${message}`);
  process.exit(level === "error" ? 1 : 0);
}

/**
 * Returns what GitHub's API knows about a part of this repository; `undefined` if there is no such part.
 * @param {string} path
 * @returns {Promise<Record<string, any> | undefined>}
 */
async function ask(path) {
  const headers = { accept: "application/vnd.github+json", authorization: `Bearer ${GITHUB_TOKEN}` };
  const response = await fetch(`${GITHUB_API_URL}/repos/${GITHUB_REPOSITORY}/${path}`, { headers }).catch(() =>
    stop("error", "GitHub's API does not answer. Run the workflow again in a few minutes."),
  );
  if (response.status === 404) return undefined;
  if (!response.ok) {
    stop(
      "error",
      `GitHub's API answered "${path}" with status ${response.status}. Run the workflow again later, or check its permissions.`,
    );
  }
  return response.json();
}

const site = await ask("pages");
if (site?.build_type !== "workflow") {
  const problem = site ? "GitHub Pages publishes a branch, not a workflow" : "GitHub Pages is off";
  const advice = "Open Settings, then Pages, and choose GitHub Actions as the source. Then run the workflow publish.";
  stop(isAfterTests ? "notice" : "error", `The site is not published, because ${problem}. ${advice}`);
}

// The tests take long. Meanwhile a teacher may have published a newer commit by hand, which this one must not replace.
// Nor must an old run that somebody repeats.
if (isAfterTests || isRepeated) {
  const branch = await ask(`git/ref/${GITHUB_REF.replace(/^refs\//, "")}`);
  if (branch?.object.sha !== GITHUB_SHA) {
    const advice = "To publish that one now, start a new run of the workflow publish.";
    stop(
      isAfterTests ? "notice" : "error",
      `This commit is not published, because the branch has a newer one. ${advice}`,
    );
  }
}

appendFileSync(GITHUB_OUTPUT, `url=${site.html_url}\n`);
