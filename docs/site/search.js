// Answers the question in the page's address from the sections that the generator lists in search.json.
import MiniSearch from "minisearch";
import { stemmer } from "stemmer";

/** @typedef {{ location: string, title: string, text: string, path: string[] }} Section */

const RESULTS = 20;
const EXCERPT = 240;
const FILLERS = new Set("a an and are can do does for how i in is it my of on or the to what when who with".split(" "));
const GUIDE = /^docs\/(operating|integrating)\//;
const RELEASE_NOTES = /^docs\/releases\//;

/** @param {string} html */
function plain(html) {
  const template = document.createElement("template");
  template.innerHTML = html;
  return template.content.textContent ?? "";
}

/** @param {string} word */
function term(word) {
  const lower = word.toLowerCase();
  return FILLERS.has(lower) ? null : stemmer(lower);
}

/**
 * A guide comes before the reference on the same subject, and release notes come last.
 * @param {string} location
 */
function weight(location) {
  if (GUIDE.test(location)) {
    return 2;
  }
  return RELEASE_NOTES.test(location) ? 0.4 : 1;
}

/** @param {import("minisearch").SearchResult} found */
function item(found) {
  const link = Object.assign(document.createElement("a"), { href: found.id, textContent: found.title });
  const place = Object.assign(document.createElement("small"), { textContent: ` in ${found.page}` });
  const row = document.createElement("li");
  row.append(link, place, document.createElement("br"), found.text.length > EXCERPT ? `${found.text.slice(0, EXCERPT)}…` : found.text);
  return row;
}

/** @param {string} question */
async function search(question) {
  /** @type {Section[]} */
  const sections = (await (await fetch("search.json")).json()).items;
  const fields = ["title", "page", "text"];
  const index = new MiniSearch({ fields, storeFields: fields, processTerm: term });
  index.addAll(sections.map((it) => ({ id: it.location, title: plain(it.title), page: it.path.at(-1), text: plain(it.text) })));
  return index.search(question, { boost: { title: 2 }, boostDocument: weight, prefix: (word) => word.length > 3 }).slice(0, RESULTS);
}

const question = new URLSearchParams(location.search).get("q") ?? "";
document.querySelector("input[name=q]")?.setAttribute("value", question);
const found = await search(question);
document.getElementById("results")?.replaceChildren(...(found.length ? found.map(item) : ["No page has any of these words."]));
