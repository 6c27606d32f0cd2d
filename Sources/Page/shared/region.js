/** Where the restaurant is, for reading typed amounts. @type {{ country?: string }} */
export const region = {};
