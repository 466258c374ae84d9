-- True if staff made the reservation for the user, otherwise null.

ALTER TABLE reservations ADD COLUMN reserved_by_staff boolean;
