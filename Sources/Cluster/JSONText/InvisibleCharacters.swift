extension Unicode.Scalar {
  /// Whether the character is in the blocks from Latin-1 to Cyrillic or from Devanagari to Georgian. Looking up its
  /// properties would take ten times as long.
  @inlinable package var isUsualLetter: Bool {
    switch value {
    case 0xC0...0x24F, 0x400...0x52F, 0x900...0x10FF: true
    default: false
    }
  }

  /// Blanks of all kinds, fillers, direction marks and joiners. Some are needed inside of names.
  @inlinable package var isInvisible: Bool {
    if isASCII { return value <= 0x20 || value == 0x7F }
    if isUsualLetter { return false }
    return switch properties.generalCategory {
    case .control, .spaceSeparator, .lineSeparator, .paragraphSeparator: true
    // The empty Braille pattern.
    case .otherSymbol: value == 0x2800
    default: properties.isDefaultIgnorableCodePoint
    }
  }
}
