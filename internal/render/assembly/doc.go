// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package assembly puts the services of a Cinder together from its specs and its inputs. The steps of the
// controller call it with the content of Secrets and ConfigMaps. Package restarts calls it with stand-ins.
//
// The assembly has stages, because the controller applies the result of one before it knows the names for
// the next:
//
//  1. Database and SharedConfig give what all services read.
//  2. Storage.Render gives the Secret of a backend or a backup target.
//  3. WithOverrides and Destinations complete a volume backend.
//  4. API, Scheduler, Volume and Backup give a Service. Service.Over keeps what its Deployment already has
//     and need not restart for, and Service.Render gives the Deployment.
//
// Each rule that leads from a field of a spec to a pod template belongs here or into the renderers. A dry run
// does not see a rule in a step, so the field would skip its maintenance window.
package assembly
