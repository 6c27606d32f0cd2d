public import JSONText
public import RoomCore

/// A menu's dishes in their column. Optional fields are left out if they are not set.
extension Menu.Dish: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("id", id)
    writer.field("name", name)
    writer.field("type", type.rawValue)
    writer.field("price", price)
    writer.field("options", options)
    writer.field("isAvailable", isAvailable)
    writer.field("section", section)
    writer.field("description", description)
    writer.field("image", image)
    writer.field("diet", diet?.rawValue)
    if isUnmarked { writer.field("isUnmarked", true) }
    if isSpicy { writer.field("isSpicy", true) }
    if !sizes.isEmpty { writer.field("sizes", sizes) }
    if !groups.isEmpty { writer.field("groups", groups) }
    if !allergens.isEmpty { writer.field("allergens", allergens) }
    if !aliases.isEmpty { writer.field("aliases", aliases) }
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> Menu.Dish {
    try Menu.Dish(
      id: object.required("id"), name: object.required("name"), type: object.required("type"),
      price: object.required("price"), options: object.optional("options") ?? [],
      isAvailable: object.optional("isAvailable") ?? true, section: object.optional("section"),
      description: object.optional("description"), image: object.optional("image"), diet: object.optional("diet"),
      isUnmarked: object.optional("isUnmarked") ?? false, isSpicy: object.optional("isSpicy") ?? false,
      sizes: object.optional("sizes") ?? [], groups: object.optional("groups") ?? [],
      aliases: object.optional("aliases") ?? [], allergens: object.optional("allergens") ?? [])
  }
}

extension Menu.Diet: Storable {}

extension Menu.Option: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("name", name)
    writer.field("price", price)
    if !isAvailable { writer.field("isAvailable", false) }
    if !aliases.isEmpty { writer.field("aliases", aliases) }
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> Menu.Option {
    try Menu.Option(
      name: object.required("name"), price: object.required("price"),
      isAvailable: object.optional("isAvailable") ?? true, aliases: object.optional("aliases") ?? [])
  }
}

extension Menu.Size: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("name", name)
    writer.field("price", price)
    if !aliases.isEmpty { writer.field("aliases", aliases) }
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> Menu.Size {
    try Menu.Size(
      name: object.required("name"), price: object.required("price"), aliases: object.optional("aliases") ?? [])
  }
}

extension Menu.OptionGroup: StorableObject {
  public func writeFields(to writer: inout JSONWriter) {
    writer.field("name", name)
    writer.field("least", least)
    writer.field("most", most)
    writer.field("options", options)
  }

  public static func read(from object: inout StoredObject) throws(JSONError) -> Menu.OptionGroup {
    try Menu.OptionGroup(
      name: object.required("name"), least: object.required("least"), most: object.required("most"),
      options: object.required("options"))
  }
}
