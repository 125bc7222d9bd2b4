/* The encrypted texts that the court's lists show for each filing
 * (app/court/saved_filing_texts.h). All of them can be rebuilt from the filing. */
#pragma once
#include "store/db/db.h"

struct filing_list_text {
    int64_t      filer_id, filed_id;
    struct bytes ciphertext;
};
/* Adds or replaces a filing's texts. Requires a transaction. */
enum gz_err filing_list_text_put(struct db *db, const struct filing_list_text *row);

typedef enum gz_err (*filing_list_text_visitor)(void *ctx, const struct filing_list_text *row);
/* Visits the texts of all filings, grouped by filer. */
enum gz_err filing_list_text_each(struct db *db, filing_list_text_visitor visit, void *ctx);
