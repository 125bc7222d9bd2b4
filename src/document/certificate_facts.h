/* The facts on the first page of a certificate, as people write them: which document, who signed,
 * the sum, when it happened, when it was fixed, and who witnessed that. */
#pragma once
#include "document/certificate_page.h"
#include "document/page_text.h"

/* Adds a row for each; one that a record of this kind does not have is left out. */
enum gz_err certificate_write_facts(struct writing *w, const struct certificate_page *page);
