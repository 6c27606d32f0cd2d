/** Sections, options and pictures of the menu. */
export default {
  moves: { top: "Move to the top", up: "Move up", down: "Move down", bottom: "Move to the end" },
  sectionsAndOrder: "Sections and order",
  editSection: "Edit section",
  editIt: "Edit",
  renameIt: "Rename",
  addSection: "Add a section",
  renameSection: "Rename the section",
  sectionName: "Name of the section",
  sectionTwice: "Another section has this name",
  /** @param {string} name */
  sectionTitle: (name) => `Section: ${name}`,
  /** @param {number} count */
  dishCount: (count) => count === 1 ? "1 dish" : `${count} dishes`,
  emptySection: "Not saved until it has a dish",
  emptySectionHint: "A section is saved with its first dish. Add a new one, or move dishes here from another section.",
  newDish: "New dish",
  tickToMove: "Tick what you want to change.",
  /** @param {number} count */
  ticked: (count) => `${count} ticked`,
  /** @param {string} what @param {number} place @param {number} count */
  placeOf: (what, place, count) => `Place ${place} of ${count}: ${what}`,
  setKind: "Set the food type",
  /** @param {number} count @param {string} kind */
  markedAs: (count, kind) => `${kind}: ${count === 1 ? "1 dish" : `${count} dishes`}`,
  moveToSection: "Move to another section",
  /** @param {number} count @param {string} section */
  movedTo: (count, section) => `${count === 1 ? "1 dish is" : `${count} dishes are`} now in ${section}`,
  /** @param {string} name */
  removeSection: (name) => `Remove ${name}`,
  /** @param {number} count */
  sectionHasDishes: (count) => `This section has ${count === 1 ? "1 dish" : `${count} dishes`}.`,
  keepDishes: "Keep the dishes in another section",
  removeWithDishes: "Remove the dishes, too",
  optionGroups: "Choices",
  optionGroupsHint: "Guests pick from a list, such as a rice or how hot.",
  addGroup: "Add a choice",
  newGroup: "New choice",
  groupName: "What guests choose",
  groupExample: "Choose a rice",
  groupTwice: "Another choice of this dish has this name",
  removeGroup: "Remove this choice",
  mustChoose: "Guests must choose",
  atLeast: "At least",
  atMost: "At most",
  /** @param {number} most */
  noCount: (most) => `Enter a whole number from 1 to ${most}`,
  /** @param {number} count */
  tooFewOptions: (count) => `There ${count === 1 ? "is only 1 option" : `are only ${count} options`} to choose from`,
  maxBelowMin: "This must not be less than “At least”",
  optionName: "Option",
  addOption: "Add an option",
  optionTwice: "This name is in the list already",
  optionAlsoCalled: "This option is also called",
  noComma: "This name cannot have a comma",
  extraPrice: "Adds",
  /** @param {string} name */
  moreAbout: (name) => `More about ${name}`,
  dishExtras: "Extras",
  dishExtrasHint: "Guests may add any of these, such as butter or cheese.",
  extraName: "Extra",
  addExtra: "Add an extra",
  takeGroup: "Copy from another dish",
  searchForMore: "Search to see the others.",
  /** @param {string} dish @param {number} more */
  onDishes: (dish, more) => more > 0 ? `${dish} and ${more} more` : dish,
  copyGroupTo: "Copy this choice to",
  copyExtrasTo: "Copy these extras to",
  noOtherDish: "No other dish",
  /** @param {string} name @param {number} count */
  dishesWithGroup: (name, count) => `All others with “${name}” (${count})`,
  /** @param {number} count */
  dishesWithExtras: (count) => `All others with these extras (${count})`,
  /** @param {string} name @param {number} count */
  dishesOfSection: (name, count) => `All of ${name} (${count})`,
  /** @param {number} count */
  copiedTo: (count) => `Saved, and copied to ${count === 1 ? "1 dish" : `${count} dishes`}`,
  /** @param {string} dish @param {number} groups @param {number} extras */
  noRoomForCopy: (dish, groups, extras) => `${dish} would have more than ${groups} choices or ${extras} extras.`,
  /** @param {number} most */
  atMostEntries: (most) => `There can be at most ${most}.`,
  /** @param {string} most */
  priceTooHigh: (most) => `A price can be at most ${most}`,
  /** @param {number} most */
  tooManyDecimals: (most) => most > 0 ? `A price has at most ${most} decimals` : "Enter a price without decimals",
  /** @param {number} most */
  menuIsFull: (most) => `A menu has at most ${most} dishes. Remove one first.`,
  menuTooLarge: "The menu would be too large to save. Remove some dishes, options or descriptions.",
  /** @param {string} parts */
  dishClash: (parts) =>
    `Somebody else has just changed this, too: ${parts}. Save again to use yours, or close the form to keep theirs.`,
  dishNotSaved: "Your changes are not saved",
  reopenDish: "Reopen",
  dishPicture: "Picture",
  pictureStates: {
    none: "Add a picture",
    shown: "Change the picture",
    sending: "Picture on its way",
    failed: "Picture not sent",
  },
  /** @param {string} dish */
  pictureOf: (dish) => `Picture of ${dish}`,
  takePhoto: "Take a photo",
  choosePicture: "Choose a picture",
  removePicture: "Remove the picture",
  discardPicture: "Discard the new picture",
  scalingPicture: "Preparing the picture…",
  sendingPicture: "Sending the picture…",
  /** @param {string} dish */
  pictureSaved: (dish) => `Picture saved: ${dish}`,
  /** @param {string} dish */
  pictureRemoved: (dish) => `Picture removed: ${dish}`,
  pictureNotSent: "The picture was not sent. Choose it again, or save without it.",
  pictureElsewhere: "Use a picture from a website",
  pictureAddress: "Address of the picture",
  noPictureAddress: "Enter an address that begins with https://",
  tooManyPictures: "There is no room for more pictures. Remove some, and try again in an hour.",
  dropOnDish: "Drop the picture on its dish.",
  notAPicture: "This file is not a picture, or it is damaged. Choose a JPEG, PNG or WebP.",
  pictureIsHEIC:
    "This browser cannot read HEIC photos. Add it from the phone that took it, or save it as a JPEG first.",
  /** @param {number} has @param {number} most */
  pictureTooLarge: (has, most) =>
    `This picture has ${has} megapixels, and the limit is ${most}. Take it with the camera’s normal setting.`,
  /** @param {number} most */
  pictureTooHeavy: (most) => `This file is larger than ${most} MB. Choose a smaller picture.`,
};
