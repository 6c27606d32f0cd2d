import changes from "./hi/changes.js";
import customers from "./hi/customers.js";
import editor from "./hi/editor.js";
import figures from "./hi/figures.js";
import frame from "./hi/frame.js";
import groups from "./hi/groups.js";
import menu from "./hi/menu.js";
import orders from "./hi/orders.js";
import paper from "./hi/paper.js";
import payments from "./hi/payments.js";
import settings from "./hi/settings.js";
import setup from "./hi/setup.js";
import staff from "./hi/staff.js";
import tables from "./hi/tables.js";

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
