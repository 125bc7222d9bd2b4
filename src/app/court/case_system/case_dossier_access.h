/* Loads a case together with the list of its files, for court staff who view or download them. */
#pragma once
#include "app/court/file_list/case_file_list.h"
#include "app/court/party/case_with_defendants.h"

/* A case and the list of its files. The struct points into itself, so it must not be copied. */
struct case_dossier {
    struct case_with_defendants court_case;
    struct case_file_items      items;
    json_t                     *rules; /* the court's current filing rules, used for their labels */
};
void case_dossier_fini(struct case_dossier *c); /* Frees its contents. Use with DEFER. */

/* Finds the suit named "ORGANISATION/REFERENCE", and checks that the user may access its files;
 * callers do no other access check. GZ_MISSING: this court has no such suit. GZ_DENIED: an
 * appellate court's user has asked for more than read access. GZ_CONFLICT: the name is ambiguous,
 * or names a follow-up filing such as a motion. */
enum gz_err case_dossier_find_suit(const struct court_staff_context *d, struct bytes reference,
                                   struct filing_row *out, struct buf *why);
/* Finds a suit by its ID, and checks as case_dossier_find_suit does that the user may read its
 * files. */
enum gz_err case_dossier_find_suit_by_id(const struct court_staff_context *d, int64_t suit_id,
                                         struct filing_row *out, struct buf *why);
/* Returns whether the suit is at the user's own court. Only that court imports the suit's files
 * into the case system. */
bool        case_dossier_is_at_users_court(const struct court_staff_context *d,
                                           const struct filing_row          *suit);
/* Creates the suit's list of files, or brings it up to date. GZ_CONFLICT: the suit has no case
 * number, or one of its files is unreadable. */
enum gz_err case_dossier_update_file_list(const struct court_staff_context *d,
                                          const struct filing_row *suit, struct buf *why);
/* Loads a case and its list of files, without updating the list. *c starts as {0}. */
enum gz_err case_dossier_open(struct case_dossier *c, const struct court_staff_context *d,
                              int64_t suit_id);

/* Returns the Chinese label of a file's document type; case_dossier_submitter_name returns who
 * submitted a file. Both results are borrowed from *c. */
const char *case_dossier_file_type_label(const struct case_dossier *c, const char *document_type);
const char *case_dossier_submitter_name(const struct case_dossier *c, int party_position);
