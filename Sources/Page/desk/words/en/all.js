import changes from "./changes.js";
import customers from "./customers.js";
import editor from "./editor.js";
import figures from "./figures.js";
import frame from "./frame.js";
import groups from "./groups.js";
import menu from "./menu.js";
import orders from "./orders.js";
import paper from "./paper.js";
import payments from "./payments.js";
import settings from "./settings.js";
import setup from "./setup.js";
import staff from "./staff.js";
import tables from "./tables.js";

/** The desk's texts in English; those that the order page has, too, are only there. */
export default {
  ...frame,
  ...orders,
  ...changes,
  ...paper,
  ...payments,
  ...groups,
  ...tables,
  ...menu,
  ...editor,
  ...customers,
  ...figures,
  ...settings,
  ...staff,
  ...setup,
};
