/**
 * A restaurant's own texts, if it replaces this file. They have the names of those in `en/`, and so have the texts of
 * another language, as in `hi.js`. Missing ones are taken from `en/`.
 */
export default {};
