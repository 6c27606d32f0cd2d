/**
 * The link to a page of this server in a pasted message. An installed app has no address bar, and on an iPhone links
 * never open in it.
 *
 * @param {string} text
 * @param {string} origin
 */
export const pastedLink = (text, origin) =>
  text.match(/https?:\/\/\S+/gi)?.map((link) => link.replace(/[).,!]+$/, ""))
    .find((link) => URL.canParse(link) && new URL(link).origin === origin);
