package import Ordering
package import RoomCore
package import Store

extension RecordTransaction {
  /// Ends the subscriptions that were made with a customer's links, and forgets browsers that have no other.
  package func unsubscribeBrowsers(_ tenant: TenantID, of phone: PhoneNumber) throws {
    let browsers = try values(
      String.self, "DELETE FROM push_subscriptions WHERE tenant = $1 AND phone = $2 AND phone <> '' RETURNING browser",
      tenant, phone)
    for browser in browsers {
      let others = try run("SELECT browser FROM push_subscriptions WHERE browser = $1 LIMIT 1", browser)
      if others.isEmpty { try forget(browser: browser) }
    }
  }

  /// Forgets the browsers that have one of these subscriptions, with all their others.
  ///
  /// - Parameter condition: SQL whose parameters follow.
  package func forgetBrowsers(_ condition: String, _ parameters: any ColumnValue...) throws {
    for row in try run("SELECT browser FROM push_subscriptions WHERE \(condition)", with: parameters) {
      try forget(browser: row["browser"])
    }
  }

  /// Forgets a browser whose subscription has ended.
  package func forget(browser id: String) throws {
    for sql in BrowserQueries.delete { try run(sql, id) }
  }
}

package enum BrowserQueries {
  /// Forgets the browser `$1`. Erasing finds a browser by its subscriptions, so they are last.
  package static let delete = [
    "DELETE FROM push_browsers WHERE id = $1", "DELETE FROM pushes WHERE browser = $1",
    "DELETE FROM push_subscriptions WHERE browser = $1",
  ]
}
