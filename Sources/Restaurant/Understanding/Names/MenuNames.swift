import Ordering

/// A size or an option of a dish.
enum Detail: Hashable {
  case size(Int)
  /// The group is nil for the dish's own options.
  case option(group: Int?, Int)

  var isSize: Bool { if case .size = self { true } else { false } }
}

/// All names of a menu, in tables.
struct MenuNames {
  /// The sizes and options of a dish. Dishes that have the same share them.
  struct Details {
    /// Its owners are places in `all`.
    let table: NameTable
    let all: [Detail]
    var dishes: [Int] = []
  }

  let vocabulary: Vocabulary
  /// Its owners are places in the menu.
  let dishes: NameTable
  /// The sizes and options of all dishes.
  let anyDetail: NameTable
  /// For each owner in `anyDetail`: whether it is a size, and the places in `details` that have it.
  private let uses: [(isSize: Bool, details: [Int])]
  private let details: [Details]
  private let detailsOfDish: [Int]

  init(_ menu: [Menu.Dish]) {
    var vocabulary = Vocabulary()
    var known: [String: Name] = [:]
    func name(_ text: String) -> Name {
      let name = known[text] ?? Name(text, in: &vocabulary)
      known[text] = name
      return name
    }
    dishes = NameTable(
      menu.map { dish in
        var names = ([dish.name] + dish.aliases).map(name)
        let section = dish.section.map(name).flatMap { $0.words.count == 1 ? $0.head : nil }
        for kind in names.compactMap(\.head) + [section].compactMap({ $0 }) {
          for index in names.indices where !names[index].words.contains(where: { vocabulary.areAlike($0, kind) }) {
            names[index].allow(kind: kind)
          }
        }
        return names
      }, allowsAnyOrder: true)

    var (details, detailsOfDish) = ([Details](), [Int]())
    var (anyNames, uses) = ([[Name]](), [(isSize: Bool, details: [Int])]())
    var (places, owners) = ([[Spelled]: Int](), [[String]: Int]())
    for (index, dish) in menu.enumerated() {
      let spelled = Spelled.all(of: dish)
      let place = places[spelled] ?? details.count
      if place == details.count {
        places[spelled] = place
        details.append(Details(table: NameTable(spelled.map { $0.names.map(name) }), all: spelled.map(\.detail)))
        for one in spelled {
          let owner = owners[one.names] ?? uses.count
          if owner == uses.count {
            owners[one.names] = owner
            anyNames.append(one.names.map(name))
            uses.append((false, []))
          }
          if one.detail.isSize { uses[owner].isSize = true }
          uses[owner].details.append(place)
        }
      }
      details[place].dishes.append(index)
      detailsOfDish.append(place)
    }
    anyDetail = NameTable(anyNames)
    (self.vocabulary, self.uses, self.details, self.detailsOfDish) = (vocabulary, uses, details, detailsOfDish)
  }

  var dishCount: Int { detailsOfDish.count }

  func details(of dish: Int) -> Details { details[detailsOfDish[dish]] }

  /// - Parameter match: from `anyDetail`.
  func isSize(_ match: Match) -> Bool { match.owners.contains { uses[$0].isSize } }

  /// Some dishes that have a size or an option.
  ///
  /// - Parameter match: from `anyDetail`.
  func dishes(having match: Match) -> [Int] {
    let all = match.owners.lazy.flatMap { uses[$0].details }.flatMap { details[$0].dishes }
    return Set(all.prefix(Match.mostOwners)).sorted()
  }
}

/// A detail with its name and aliases.
private struct Spelled: Hashable {
  let detail: Detail
  let names: [String]

  static func all(of dish: Menu.Dish) -> [Spelled] {
    func options(_ options: [Menu.Option], in group: Int?) -> [Spelled] {
      options.enumerated().map { Spelled(detail: .option(group: group, $0), names: [$1.name] + $1.aliases) }
    }
    return dish.sizes.enumerated().map { Spelled(detail: .size($0), names: [$1.name] + $1.aliases) }
      + options(dish.options, in: nil) + dish.groups.enumerated().flatMap { options($1.options, in: $0) }
  }
}

extension Menu.Dish {
  func option(_ detail: Detail) -> Menu.Option? {
    guard case .option(let group, let index) = detail else { return nil }
    return group.map { groups[$0].options[index] } ?? options[index]
  }
}
