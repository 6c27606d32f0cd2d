import Gateway
import Hummingbird
import Ordering
import RecordTypes
import RoomCore
import Store
import Wire

extension Problem {
  /// Turns errors of records and rooms into HTTP problems.
  static func translating(_ body: () async throws -> Response) async throws -> Response {
    do {
      return try await body()
    } catch let rejection as RecordRejection {
      throw Problem(rejection)
    } catch let error as WireError {
      throw Problem(
        status: error.code == .invalidJSON ? 400 : 422,
        code: error.code == .invalidJSON ? "invalid_json" : "invalid_field",
        title: "The request's body is not valid", detail: error.message)
    } catch let rejection as OrderRejection {
      throw Problem(RefusalNotice(code: rejection.code, message: rejection.message))
    } catch let notice as RefusalNotice {
      throw Problem(notice)
    } catch let error as StoreError {
      throw Problem(error)
    }
  }

  init(_ error: StoreError) {
    switch error {
    case .unavailable, .closed:
      self.init(
        status: 503, code: "store_unavailable", title: "The records cannot be reached now", detail: error.message)
    case .corrupt, .refused:
      self.init(status: 500, code: "internal_error", title: "The records have an error", detail: error.message)
    }
  }

  /// For an operation that a room refused.
  init(_ notice: RefusalNotice) {
    let forbidden = [RefusalNotice.identityMismatch.code, RefusalNotice.removed.code]
    let own: UInt = forbidden.contains(notice.code) ? 403 : 409
    self.init(
      status: notice.isRetryable ? 503 : OrderRejection.Kind(rawValue: notice.code)?.status ?? own, code: notice.code,
      title: "The order has refused this; nothing has changed",
      detail: notice.message)
  }

  init(_ rejection: RecordRejection) {
    let status: UInt =
      switch rejection.code {
      case .invalidField, .idempotencyConflict, .invalidAudio: 422
      case .invalidPageToken: 400
      case .customerNotFound, .circleNotFound, .orderNotFound, .menuNotFound, .tenantNotFound, .keyNotFound,
        .webhookNotFound, .deliveryNotFound, .sessionNotFound, .invitationNotFound, .staffNotFound,
        .billNotFound, .paymentNotFound, .refundNotFound, .sittingNotFound, .invoiceNotFound, .memberNotFound,
        .codeNotFound:
        404
      case .wrongCode: 401
      case .linkUsed, .linkExpired: 410
      case .notMember, .notJoined, .notOwner, .noGuests, .forbidden: 403
      case .ownerStays, .orderEnded, .circleClosed, .dishUnavailable, .limitExceeded, .invalidTransition,
        .webhookDisabled, .invitationEnded, .nothingOwed, .amountChanged, .providerRefused:
        409
      case .tooManyOrders, .tooManyCircles, .tooManyInvitations, .tooManyRecordings: 409
      case .typeNotOffered, .outsideArea, .timeUnavailable, .timeFull, .restaurantClosed, .ordersPaused: 409
      case .tableClosed, .tableOccupied, .splitFixed, .sittingEnded, .upgradePending, .alreadyMember, .noMessages: 409
      case .mergeRequired: 409
      case .providerUnavailable: 503
      case .notAPicture, .unsupportedPicture, .damagedPicture, .tooManyPixels: 422
      case .pictureTooLarge: 413
      case .tooManyPictures: 409
      case .versionMismatch: 412
      }
    self.init(
      status: status, code: rejection.code.rawValue, title: "The request was refused; nothing has changed",
      detail: rejection.message)
  }
}

extension OrderRejection.Kind {
  fileprivate var status: UInt {
    switch self {
    case .invalidJSON, .invalidMessage, .unknownType, .invalidJoin, .invalidItem, .invalidQuantity, .invalidPrice,
      .invalidSplit, .invalidCharge, .invalidLimit, .invalidDeadline, .wrongTenant:
      422
    case .itemNotFound, .participantNotFound, .orderNotFound: 404
    case .notJoined, .notOwner, .notMember, .notYourItem: 403
    case .dishUnavailable, .emptyOrder, .nothingToUndo, .orderChanged, .orderLocked, .orderFinalized,
      .orderCancelled, .orderExpired, .limitExceeded, .hostPresent, .contactMissing, .belowMinimum, .restaurantClosed,
      .ordersPaused:
      409
    }
  }
}
