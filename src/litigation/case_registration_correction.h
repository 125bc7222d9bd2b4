/* The ways in which a court can correct a wrongly registered case (登记更正). Each correction is
 * stored as a docket entry with its type and reason. Pure. */
#pragma once

#define CORRECTION_CODE     "corrected"
#define CORRECTION_DATA     "data"     /* the case was registered with wrong data */
#define CORRECTION_TRANSFER "transfer" /* the case belongs to another court */
#define CORRECTION_REFERRED "referred" /* a judge must review the case's acceptance */
#define CORRECTION_UPHELD   "upheld"   /* after review, the judge lets the case continue */
/* The code of the docket entry with which a judge dismisses a case that was wrongly accepted. */
#define DISMISSED_CODE  "dismissed"
#define DISMISSED_WORDS "裁定驳回起诉"

/* Returns the display text of a docket entry that corrects a case's registration or dismisses the
 * case, or NULL for any other entry. Either argument may be NULL. */
const char *registration_correction_label(const char *docket_code, const char *docket_result);
