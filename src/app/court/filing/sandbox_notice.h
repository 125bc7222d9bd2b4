/* The acceptance and fee notice of a suit in a sandbox, so that a filer can try fetching a court's
 * paper. It says on its face that it has no legal effect. */
#pragma once

#include "app/court_status.h"
#include "base/buf.h"

#define SANDBOX_NOTICE_NAME "受理案件及缴费通知书（试验）.pdf"

/* Appends the PDF. status: the suit's, with its case number and fee. GZ_MISSING: no fonts. */
enum gz_err sandbox_notice_draw(const struct court_status *status, struct buf *pdf);
