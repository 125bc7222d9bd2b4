/* The summary on the first page of a certificate PDF: the document, its signer, the amount, when
 * the event happened, when it was recorded, and which organisations cosigned it. */
#pragma once
#include "document/certificate_page.h"
#include "document/page_text.h"

/* Writes the certificate's summary into its PDF, with one row for each fact, such as the signer or
 * the amount. Facts that do not apply to this kind of evidence are omitted. */
enum gz_err certificate_write_facts(struct writing *w, const struct certificate_page *page);
