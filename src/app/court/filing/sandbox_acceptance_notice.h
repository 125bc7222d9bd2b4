/* The acceptance and fee notice of a suit in a sandbox, which lets a filer test downloading a court
 * document. The notice states that it has no legal effect. */
#pragma once

#include "app/decoded_filing_status.h"
#include "base/buf.h"

#define SANDBOX_NOTICE_NAME "受理案件及缴费通知书（试验）.pdf"

/* Appends the PDF. `status` is the suit's status, with its case number and fee. GZ_MISSING: no
 * fonts are installed. */
enum gz_err sandbox_notice_write_pdf(const struct court_status *status, struct buf *pdf);
