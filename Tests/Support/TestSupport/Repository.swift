package import Foundation

/// The root of the checkout.
package let repository = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../..").standardized
