/* The bank's full name and hotline, for the whole process. They are the list "bank" of the
 * settings, and follow each change on the settings page at once. Thread-safe. */
#pragma once
#include "base/bytes.h"

enum { BANK_NAME_MAX = 96, BANK_HOTLINE_MAX = 32 }; /* in bytes */

/* A text is empty while nobody has given it, and is then not printed. */
struct bank_identity {
    char name[BANK_NAME_MAX + 1], hotline[BANK_HOTLINE_MAX + 1];
};
struct bank_identity bank_identity_now(void);

/* Whether staff of this unit work for the whole bank: the unit is the bank's name in the settings
 * file. The name on the page does not count, so that a change there neither locks anybody out nor
 * lets its author see another lender's loans. */
bool bank_identity_is_head_office(struct bytes unit);

/* For the store of the settings. A text that is too long counts as not given. */
void bank_identity_set(struct bytes name, struct bytes hotline, struct bytes name_in_file);
