/* Decides whether an evidence record is a personal document, and whose. Identity documents,
 * identity checks, credit reports and signed authorisations carry an identity number, so no other
 * party may download them. The court's web page and the bank's mobile pages both use this rule.
 * Pure. */
#pragma once
#include "base/bytes.h"

/* The attributes of an evidence record that show whether it is a personal document, and whose. An
 * absent text is empty. */
struct personal_document_attributes {
    struct bytes kind, image_kind;
    struct bytes title;     /* the title of the exhibit that shows the record */
    struct bytes listed_as; /* the record's name in the suit's evidence list */
    struct bytes subject_name, subject_number;
};
struct document_viewer_identity {
    struct bytes id_number; /* the viewer's identity number; empty if unknown */
    struct bytes names[3];  /* the viewer's own name, and the names of the firm they represent */
};
enum personal_document_owner {
    PERSONAL_NOT_PERSONAL, /* the record is not a personal document */
    PERSONAL_OF_VIEWER,
    PERSONAL_OF_OTHER,
    PERSONAL_OWNER_UNKNOWN, /* a personal document that does not name its owner */
};
enum personal_document_owner personal_document_owner_of(
    const struct personal_document_attributes *record,
    const struct document_viewer_identity     *viewer);
/* Whether the file's name suggests a personal document, such as an identity card or a credit
 * report. */
bool file_name_suggests_personal_document(struct bytes name);
