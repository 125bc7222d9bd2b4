/* guzheng restore FILE: a backup into an empty folder, and what a person has to do next. */
#pragma once
#include "app/operation/restore_backup.h"

/* Prints what was restored; of a refusal *why has the sentence. */
enum gz_err restore_file(const struct restore_order *o, struct buf *why);
