/* The configuration checks for each type of process. They open the configured files, keys and
 * services with the same functions as the process itself, but create, lock and change nothing. */
#pragma once
#include "cli/operation/config_check_report.h"

void check_bank_config(const struct config_check_context *c);
void check_court_platform_config(const struct config_check_context *c);
void check_witness_config(const struct config_check_context *c);
void check_node_config(const struct config_check_context *c);
void check_robot_config(const struct config_check_context *c);

/* check_ocr_settings checks a bank's OCR settings, and check_robot_script_files the scripts of its
 * RPA robots. */
void check_ocr_settings(const struct config_check_context *c);
void check_robot_script_files(const struct config_check_context *c);
/* Checks the settings for the directory service that verifies staff passwords. */
void check_staff_ldap_settings(const struct config_check_context *c);
/* Checks the added holidays and LPR quotes, and that the holidays have not run out. */
void check_reference_data(const struct config_check_context *c);
/* Checks the backup settings of any process that has them. */
void check_backup_settings(const struct config_check_context *c);
