/* The scan of the plaintiff's business licence (营业执照). It is stored in the change of the
 * settings that uploaded it, and a sub-branch's settings name that version. */
#pragma once
#include "app/litigation/settings_shelf.h"

#define BANK_LICENCE_FORM "licence"
#define BANK_LICENCE_PATH "licence/file"

/* Checks an upload that is to become this version of the settings. Adds its description to `patch`
 * and its PDF to `change`. A refusal has a message in *why. */
enum gz_err bank_licence_add(struct bytes scan, size_t version, json_t *patch, json_t *change,
                             struct buf *why);
/* Returns the version that holds the licence of a sub-branch's settings, or 0. */
size_t      bank_licence_version(const json_t *branch);
/* Appends the PDF. GZ_MISSING: this version has none. */
enum gz_err bank_licence_read(struct settings_shelf *shelf, size_t version, struct buf *out);
