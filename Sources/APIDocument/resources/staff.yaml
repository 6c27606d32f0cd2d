description: Who works for a tenant and signs in at the desk.

operations:
  POST /v1/staff/sessions:
    id: signInStaff
    summary: Sign in with a code
    body: SignInRequest
    retry:
      safe: The code works once, so a repeat gets 401. If the token was lost, a manager must create a new code.
    responses:
      201:
        description: 'The token of the session, for `Authorization: Bearer`.'
        body:
          properties:
            token: {type: string, pattern: ^sps_}
            staff: StaffMember
    errors: [WrongCode]

  GET /v1/tenants/{tenant}/session:
    id: getStaffSession
    summary: Read who has signed in
    responses:
      200:
        description: The member of staff. In open mode, without signing in, only `role`.
        body:
          properties:
            id?: Id
            tenantId?: string
            name?: Name
            role: StaffRole
            createdAt?: Time
            updatedAt?: Time
            version?: Version

  DELETE /v1/tenants/{tenant}/session:
    id: endStaffSession
    summary: Sign out
    retry: safe
    responses: {204: Done}

  GET /v1/tenants/{tenant}/staff:
    id: listStaff
    summary: List a tenant's staff
    description: With the devices on which they are signed in.
    responses:
      200:
        description: All of them.
        body:
          properties:
            staff: {type: array, items: StaffMember, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}
    errors: [BadPage, Invalid]

  POST /v1/tenants/{tenant}/staff:
    id: addStaff
    summary: Add a member of staff
    body: StaffRequest
    retry:
      unsafe: It adds a second person. Look for the first in `GET /staff`, and create a new code for them.
    responses: {201: StaffCode}
    errors: [LimitExceeded]

  PATCH /v1/tenants/{tenant}/staff/{member}:
    id: changeStaff
    summary: Change a member's name or role
    parameters: [ifMatch, ifNoneMatch]
    body: StaffChange
    retry: safe
    responses:
      200: {description: The member., headers: [ETag], body: StaffMember}
    errors: [StaffNotFound]

  DELETE /v1/tenants/{tenant}/staff/{member}:
    id: removeStaff
    summary: Remove a member and end their sessions
    parameters: [ifMatch, ifNoneMatch]
    retry: safe
    responses: {204: Done}
    errors: [StaffNotFound]

  POST /v1/tenants/{tenant}/staff/{member}/codes:
    id: createStaffCode
    summary: Create a code for another device
    retry:
      unsafe: It replaces the first code. Repeat it anyway, and use the new one.
    responses: {201: StaffCode}
    errors: [StaffNotFound]

  DELETE /v1/tenants/{tenant}/staff/{member}/sessions/{session}:
    id: endSessionOfStaff
    summary: End a member's session
    retry: safe
    responses: {204: Done}
    errors: [StaffNotFound]

  GET /v1/tenants/{tenant}/staff-actions:
    id: listStaffActions
    summary: What the staff have done, newest first
    parameters: [pageSize, pageToken]
    responses:
      200:
        description: A page.
        body:
          properties:
            actions: {type: array, items: StaffAction, maxItems: 200}
            nextPageToken?: {type: string, description: Missing on the last page.}

parameters:
  member: {name: member, in: path, schema: Id}

responses:
  StaffCode: {description: 'The member, with a code.', body: StaffCode}

errors:
  StaffNotFound:
    status: 404
    codes: [staff_not_found, not_found]
    description: There is no such member of staff, or no such session.
  WrongCode: {status: 401, codes: [wrong_code], description: 'The code is wrong, was used before, or has expired.'}

schemas:
  StaffRole: {type: string, enum: [kitchen, till, manager], description: Each role may do what those before it may.}

  StaffMember:
    properties:
      id: Id
      tenantId: string
      name: Name
      role: StaffRole
      sessions?:
        type: array
        description: The devices on which they are signed in.
        items:
          properties:
            id: Id
            device: Name
            createdAt: Time
            lastUsedAt: Time
      createdAt: Time
      updatedAt: Time
      version: Version

  StaffRequest:
    properties:
      name: Name
      role: StaffRole
    examples: [{name: Ravi, role: kitchen}]

  StaffChange:
    properties:
      name?: {anyOf: [Name, {type: string | null, maxLength: 0}], description: 'Default: unchanged.'}
      role?: {anyOf: [StaffRole, {type: string | null, maxLength: 0}], description: 'Default: unchanged.'}
    examples: [{role: till}]

  StaffCode:
    properties:
      staff: StaffMember
      code: {type: string, pattern: '^[0-9A-Z]{5}-[0-9A-Z]{5}$', description: 'Signs in once, within 24 hours.'}
      url: {type: string, description: 'The desk, with the code after the `#`.'}
      qr: {type: string, description: The same as an SVG picture.}

  SignInRequest:
    properties:
      code: string
      device?: {anyOf: [Name, {type: string | null, maxLength: 0}], description: Says which device it is.}
    examples: [{code: K7M2P-9XQ4D, device: Tablet at the till}]

  StaffAction:
    properties:
      id: Id
      staffId: Id
      name: {type: Name, description: Who has done it.}
      action: {type: string, description: Such as `order.status`.}
      subject?: {type: string, description: The id of the changed record; missing for customers.}
      detail?: string
      at: Time
