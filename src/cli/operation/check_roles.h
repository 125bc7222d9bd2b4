/* All that the configuration of each process names, by the functions with which the process opens
 * it. Nothing is made, locked or changed. */
#pragma once
#include "cli/operation/check_report.h"

void check_bank(const struct check *c);
void check_court(const struct check *c);
void check_witness(const struct check *c);
void check_node(const struct check *c);
void check_robot(const struct check *c);

/* What a bank has for robots and for scanned papers. */
void check_recognition(const struct check *c);
void check_flows(const struct check *c);
/* Of any process whose table has these rows. */
void check_backups(const struct check *c);
