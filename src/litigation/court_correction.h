/* 登记更正: the ways in which a court mends a wrong registration. Each is an entry `corrected` of
 * the docket, with the way as its `result` and the reason as its `text`. Pure. */
#pragma once

#define CORRECTION_CODE     "corrected"
#define CORRECTION_DATA     "data"     /* registered values were wrong */
#define CORRECTION_TRANSFER "transfer" /* the case is another court's */
#define CORRECTION_REFERRED "referred" /* a judge is asked whether it should have been accepted */
#define CORRECTION_UPHELD   "upheld"   /* he has found that it goes on */
/* Or he rules that it does not, which is an entry of its own. */
#define DISMISSED_CODE  "dismissed"
#define DISMISSED_WORDS "裁定驳回起诉"

/* For people, at the court and at the filer's. NULL: the entry is none of these. Either argument
 * may be NULL. */
const char *court_correction_words(const char *code, const char *result);
