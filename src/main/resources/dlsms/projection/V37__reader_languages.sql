-- The language of a user's pages and accepted terms, the library's default language, and the translated terms.

ALTER TABLE users
    ADD COLUMN page_language text,
    ADD COLUMN terms_language text;

ALTER TABLE places
    ADD COLUMN default_language text,
    ADD COLUMN terms_translations text;
