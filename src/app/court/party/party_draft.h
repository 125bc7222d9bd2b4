/* What a defendant is still writing, and the PDF that the court makes of his words. */
#pragma once
#include "app/court/answer/defence_pdf.h"
#include "app/court/party/party_case.h"

enum { PARTY_DRAFT_MAX = 200 * 1024 };

/* A new object, which is empty if he has no draft. */
enum gz_err party_draft_read(const struct party_case *c, int place, json_t **out);
/* Keeps any object, in a transaction of its own. Neither staff nor the plaintiff can read it. */
enum gz_err party_draft_save(const struct party_case *c, int place, const json_t *draft,
                             struct buf *why);
/* A new array of the characters, anywhere in the draft, that no paper can print; NULL if
 * there are none. */
enum gz_err party_draft_unprintable(const json_t *draft, json_t **out);

/* Validates a typed answer, and returns its normal form as a new object. */
enum gz_err party_answer_read(const json_t *typed, struct date today, enum form_author author,
                              json_t **out, struct buf *why);
/* Appends the PDF of a paper other than evidence. Without a signer, it is a preview. */
enum gz_err party_paper_print(const struct party_case *c, const struct case_defendant *d,
                              const struct submitted_paper *p, const struct defence_signer *by,
                              struct buf *out);
