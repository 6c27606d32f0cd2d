package import RecordCore

/// Tenants and their settings.
package struct TenantService: Sendable { let directory: Directory }

/// API keys, and the look-up of any credential.
package struct CredentialService: Sendable { let directory: Directory }

/// Members of staff, their sessions and their log.
package struct StaffService: Sendable { let directory: Directory }

/// Menus and their charges.
package struct MenuService: Sendable { let directory: Directory }

/// Pictures of dishes.
package struct PictureService: Sendable { let directory: Directory }

extension Directory {
  package var tenants: TenantService { TenantService(directory: self) }
  package var credentials: CredentialService { CredentialService(directory: self) }
  package var staff: StaffService { StaffService(directory: self) }
  package var menus: MenuService { MenuService(directory: self) }
  package var pictures: PictureService { PictureService(directory: self) }
}
