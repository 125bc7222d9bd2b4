/* Matters of earlier versions get the name of their contract number, and those of one number become
 * one loan. A destroyed matter, whose number nobody can read, stays by itself. Not inside the key
 * gate or a transaction. */
#pragma once
#include "app/bank.h"

/* The next few. *did: there were any. */
enum gz_err join_matters_next(const struct bank *bank, struct db *db, bool *did);
/* All that are left: before a loan is sued upon or destroyed, since a part of it may be among
 * them. Costs one look where none are. */
enum gz_err join_matters_all(const struct bank *bank, struct db *db);
