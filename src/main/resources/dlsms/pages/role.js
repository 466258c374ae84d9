/** The role that the pages show for an account. */

/**
 * Returns the role that determines a user's rights. During an upgrade, older nodes don't send it.
 * @param {{effective_role?: string, role?: string, staff_role?: string, staff_branches?: string[]}} user
 */
export const roleOf = (user) =>
  user.effective_role
  ?? (user.role && user.role !== 'STUDENT'
    ? user.role
    : (user.staff_role ?? (user.staff_branches?.length ? 'MANAGER' : 'STUDENT')));
