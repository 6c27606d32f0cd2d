// The bodies that may have more fields than their request reads. All others have none.

extension TenantRequest {
  package static var others: OtherFields { .refused(besides: OtherFields.ofRecords) }
}

extension SettingsRequest {
  package static var others: OtherFields { .refused(besides: OtherFields.ofRecords) }
}

extension PaymentSettingsRequest {
  package static var others: OtherFields { .refused(besides: OtherFields.ofRecords) }
}

extension StaffRequest {
  package static var others: OtherFields { .refused(besides: OtherFields.ofRecords.union(["sessions"])) }
}

extension StaffChangeRequest {
  package static var others: OtherFields { StaffRequest.others }
}

extension WebhookChangeRequest {
  package static var others: OtherFields {
    .refused(besides: OtherFields.ofRecords.union(["disabledReason", "oldSecretUntil"]))
  }
}

extension WebhookRequest {
  package static var others: OtherFields { .refused(besides: OtherFields.ofRecords) }
}

extension DishChange {
  package static var others: OtherFields { .refused(besides: ["id"]) }
}

extension CustomerRequest {
  package static var others: OtherFields {
    .ignored(unlessLike: ["name", "email", "language", "deliveryAddress", "address", "addressLabel"])
  }
}

extension StatusRequest {
  package static var others: OtherFields { .ignored(unlessLike: ["takeBack"]) }
}

extension StartRequest {
  package static var others: OtherFields { .ignored(unlessLike: ["orderType"]) }
}

extension DishRequest {
  package static var others: OtherFields {
    .ignored(unlessLike: ["quantity", "qty", "price", "dishType", "size", "options", "customization", "note", "notes"])
  }
}

/// As in a room's messages.
extension MemberOperation {
  package static var others: OtherFields { .ignored() }
}

/// Browsers add fields of their own.
extension PushRequest {
  package static var others: OtherFields { .ignored(unlessLike: ["kinds", "kind", "language"]) }
}

extension GuestRequest {
  package static var others: OtherFields { .ignored() }
}

extension SignInRequest {
  package static var others: OtherFields { .ignored() }
}

extension CustomerSearch {
  package static var others: OtherFields { .ignored() }
}

extension NumberRequest {
  package static var others: OtherFields { .ignored() }
}
