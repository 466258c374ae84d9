package dlsms.feature.messages.delivery;

import dlsms.core.model.PersonalNotice;

/**
 * A notice that no event of the log stands for, such as a reminder.
 *
 * @param id the id for its messages, which is the same each time this notice is created
 */
record IdentifiedNotice(PersonalNotice notice, String id) {}
