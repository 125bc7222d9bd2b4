/* What a motion says and brings about the bank itself (bank_particulars.h). */
#pragma once
#include "app/litigation/motion/kinds/motion_builder.h"

/* Writes the head's certificate, the powers of attorney and the address for service anew, and
 * appends them to `documents`, each with its "slot". Requires d->applicant.plaintiff. */
enum gz_err motion_applicant_write_letters(const struct motion_builder *d, json_t *documents);
/* Warns the reviewer of changed or doubtful particulars. */
enum gz_err motion_applicant_warn(struct motion_builder *d);
