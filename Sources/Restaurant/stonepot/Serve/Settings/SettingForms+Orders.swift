import ArgumentParser
import Foundation
import Ordering
import RecordTypes
import RestaurantAPI
import Server

extension SettingForms {
  /// `stripe=http://127.0.0.1:8420`
  static func paymentServers(_ texts: [String]) throws -> [String: String] {
    var servers: [String: String] = [:]
    for text in texts {
      let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
      guard parts.count == 2, PaymentWay(rawValue: parts[0])?.method?.hasProvider == true, parts[1].contains("://")
      else {
        throw ValidationError("--payment-servers has \(text): write each as stripe=http://127.0.0.1:8420")
      }
      servers[parts[0]] = parts[1].hasSuffix("/") ? String(parts[1].dropLast()) : parts[1]
    }
    return servers
  }

  /// - Parameter folder: its files replace those of the built-in order page.
  static func page(_ folder: String) throws -> OrderPage {
    do throws(OrderPage.Unusable) {
      return try OrderPage(replacedBy: URL(filePath: folder))
    } catch {
      throw ValidationError("--page cannot be used: \(error)")
    }
  }

  static func currency(_ text: String) throws -> Currency {
    let parts = text.split(separator: "/")
    guard parts.count == 2, parts[0].count == 3, parts[0].allSatisfy({ $0.isASCII && $0.isUppercase }),
      let digits = Int(parts[1]), (0...4).contains(digits)
    else { throw ValidationError("--currency must be a code and its number of decimals, like INR/2") }
    return Currency(code: String(parts[0]), minorDigits: digits)
  }
}
