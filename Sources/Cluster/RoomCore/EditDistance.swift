/// The Levenshtein distance: how many letters must be inserted, removed or replaced.
public func editDistance<Letter: Equatable>(_ left: some Sequence<Letter>, _ right: some Sequence<Letter>) -> Int {
  let right = Array(right)
  var row = Array(0...right.count)
  for (index, letter) in left.enumerated() {
    var diagonal = row[0]
    row[0] = index + 1
    for (column, other) in right.enumerated() {
      let replaced = diagonal + (letter == other ? 0 : 1)
      diagonal = row[column + 1]
      row[column + 1] = min(replaced, row[column] + 1, diagonal + 1)
    }
  }
  return row[right.count]
}
