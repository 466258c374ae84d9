-- The columns from which the audit log shows second factors, keys, the terms of use and the library's links.

ALTER TABLE users
    ADD COLUMN second_factor boolean,
    ADD COLUMN keys text;

ALTER TABLE places
    ADD COLUMN colour text,
    ADD COLUMN imprint_url text,
    ADD COLUMN privacy_url text,
    ADD COLUMN accessibility_url text,
    ADD COLUMN terms_version text,
    ADD COLUMN terms_text text,
    ADD COLUMN terms_url text;
